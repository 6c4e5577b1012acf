// Follows losses through a FailureSimulationModel, as FailureSimulator does. A test compares the two on random systems.

const UP = 0, DEGRADED = 1, NOT_KNOWN = 2, MAY_STOP = 3, STOPPED = 4;
const READ = 0, WRITE = 1, START = 2;
const NEVER = 2 ** 31 - 1, EVERY_INSTANCE = NEVER >> 2;
const STATE_OF_WALK = [STOPPED, MAY_STOP, DEGRADED];

/** One graph of functions. */
class Walk {
  constructor(walk, lists) {
    for (const name in walk) this[name] = lists[walk[name]];
    this.functionsOf = Map.groupBy(this.componentOf.keys(), f => this.componentOf[f]);
    this.downAnyway = [...this.threshold.keys()].filter(f => this.threshold[f] <= 0);
    // A need is a gate with a threshold of one.
    this.users = this.componentOf.map(() => []);
    this.componentOf.forEach((_, owner) => {
      for (let n = this.needStart[owner]; n < this.needStart[owner + 1]; n++) this.users[this.needChild[n]].push(owner, -1);
      for (let gate = this.gateStart[owner]; gate < this.gateStart[owner + 1]; gate++) {
        for (let n = this.gateChildStart[gate]; n < this.gateChildStart[gate + 1]; n++) this.users[this.gateChild[n]].push(owner, gate);
      }
    });
  }

  /** For a component, the round in which it falls in this mode; -1 where it stands. */
  run(mode, instances, isDown) {
    // Most modes of most systems share their graphs.
    if (this.last?.instances !== instances || this.last.isDown !== isDown || this.last.count !== isDown.size) this.last = { instances, isDown, count: isDown.size, ...this.#follow(instances, isDown) };
    const { rounds, fallen } = this.last;
    return {
      fallen: () => fallen.map(f => this.componentOf[f]),
      roundOf: component => component < 0 ? -1 : rounds[mode === READ ? component : this.primaryOf[component]],
      touches: component => rounds[component] >= 0 || rounds[this.primaryOf[component]] >= 0,
    };
  }

  #follow(instances, isDown) {
    const rounds = new Int32Array(this.users.length).fill(-1), gatesDown = new Int32Array(this.gateThreshold.length), fallen = [];
    const fall = (f, round) => {
      if (rounds[f] < 0) {
        rounds[f] = round;
        fallen.push(f);
      }
    };
    this.downAnyway.forEach(f => fall(f, 0));
    isDown.forEach(component => this.functionsOf.get(component).forEach(f => fall(f, 0)));
    instances.forEach((lost, component) => this.functionsOf.get(component).forEach(f => lost >= this.threshold[f] && fall(f, 0)));
    for (const f of fallen) {
      for (let users = this.users[f], u = 0; u < users.length; u += 2) {
        const gate = users[u + 1];
        if (gate < 0 || ++gatesDown[gate] === this.gateThreshold[gate]) fall(users[u], rounds[f] + 1);
      }
    }
    return { rounds, fallen };
  }
}

class Simulation {
  #walks = new Map();

  constructor(model) {
    this.model = model;
    this.positions = new Map(model.components.map((id, position) => [id, position]));
  }

  /** `losses` maps ids of components and domains to the instances that go; 0 for all. */
  lose(losses) {
    const { model } = this, instances = this.#instancesLost(losses);
    const [certain = new Set(), perhaps = []] = model.loads.map(load => this.#overloaded(load, instances));
    const overloaded = new Set([...certain, ...perhaps]);
    const possible = new Set([...overloaded, ...model.held.filter(held => held.holders.some(holder => instances.has(holder))).map(held => held.component)]);
    const runs = model.walks.map((walks, mode) => walks.map((walk, w) => this.#walk(walk).run(mode, instances, STATE_OF_WALK[w] === MAY_STOP ? possible : certain)));
    const fall = (component, mode) => {
      const w = runs[mode].findIndex(run => run.roundOf(component) >= 0);
      return w < 0 ? { state: UP, round: 0 } : { state: STATE_OF_WALK[w], round: runs[mode][w].roundOf(component) };
    };
    const isOpen = model.unreached.some(id => losses.has(id)) ? () => true : this.#open(instances, possible, runs);
    const statesOf = component => [READ, WRITE, START].map(mode => Math.max(fall(component, mode).state, isOpen(component) ? NOT_KNOWN : UP));
    return {
      instances,
      overloaded,
      touched: () => new Set([...instances.keys(), ...runs[READ].concat(runs[WRITE]).flatMap(run => run.fallen())]),
      statesOf,
      entryPoints: model.entryPoints.map(statesOf),
      fallOf: component => [fall(component, READ), fall(component, WRITE)].sort((a, b) => b.state - a.state || a.round - b.round)[0],
    };
  }

  #walk(walk) {
    const key = Object.values(walk).join();
    if (!this.#walks.has(key)) this.#walks.set(key, new Walk(walk, this.model.lists));
    return this.#walks.get(key);
  }

  #instancesLost(losses) {
    const { model } = this, instances = new Map();
    const isLost = domain => domain >= 0 && (losses.has(model.domains[domain]) || isLost(model.domainParents[domain]));
    const lostDomains = model.domains.map((_, domain) => isLost(domain));
    for (const [id, count] of losses) {
      if (this.positions.has(id)) instances.set(this.positions.get(id), count || model.whole[this.positions.get(id)]);
    }
    for (const layout of lostDomains.includes(true) ? model.layouts : []) {
      const lost = layout.instances.filter((_, i) => lostDomains[layout.domains[i]]);
      const count = layout.isComplete && lost.length === layout.domains.length ? EVERY_INSTANCE : lost.reduce((sum, n) => sum + n, 0);
      if (count > (instances.get(layout.component) ?? 0)) instances.set(layout.component, count);
    }
    return instances;
  }

  /** What gets more load than is left of it can take, until nothing more falls. */
  #overloaded(load, instances) {
    for (const overloaded = new Set(); ;) {
      const runs = load.walks.map((walk, mode) => this.#walk(walk).run(mode, instances, overloaded));
      const isDown = component => runs.every(run => run.roundOf(component) >= 0);
      const next = load.groups.filter(group => {
        const carriers = Math.min(group.carriers, group.instances - (instances.get(group.component) ?? 0));
        if (carriers <= 0 || isDown(group.component)) return false;
        const moved = group.sources.filter(s => isDown(s.component)).reduce((sum, s) => sum + s.load / s.alternatives.filter(a => !isDown(a)).length, 0);
        return (carriers < group.carriers || moved > 0) && group.load + moved > carriers * group.limit + 1e-9;
      });
      if (next.length === 0) return overloaded;
      next.forEach(group => overloaded.add(group.component));
    }
  }

  /** Returns whether a component would be down if each unresolved address led to something that is down. */
  #open(instances, overloaded, runs) {
    const { open, walks } = this.model, w = STATE_OF_WALK.indexOf(MAY_STOP);
    const worst = [READ, WRITE].map(mode => {
      for (let run = runs[mode][w], known = 0; ;) {
        const ends = open.ends.map(components => components.filter(run.touches));
        const calls = [...open.callers.keys()].filter(call => ends[open.kinds[call]].some(end => open.programs[end] !== open.programs[open.callers[call]]));
        if (calls.length === known) return run;
        known = calls.length;
        run = this.#walk(walks[mode][w]).run(mode, instances, new Set([...overloaded, ...calls.map(call => open.callers[call])]));
      }
    });
    const isDown = (some, component) => some.some(run => run.roundOf(component) >= 0);
    return component => isDown(worst, component) && !isDown([runs[READ][w], runs[WRITE][w]], component);
  }
}
