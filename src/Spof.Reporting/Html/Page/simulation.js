// Propagates failures through a FailureSimulationModel, as FailureSimulator does. A test compares the two on random systems.

const UP = 0, DEGRADED = 1, NOT_KNOWN = 2, MAY_STOP = 3, STOPPED = 4;
const READ = 0, WRITE = 1, START = 2;
const NEVER = 2 ** 31 - 1, EVERY_INSTANCE = NEVER >> 2;
const STATE_OF_WALK = [STOPPED, MAY_STOP, DEGRADED];

/** Raises the number of failed instances of each component to what its layouts have in the lost domains. */
function addLosses(instances, layouts, lostDomains) {
  for (const layout of lostDomains.includes(true) ? layouts : []) {
    const lost = layout.instances.filter((_, i) => lostDomains[layout.domains[i]]);
    const count = layout.isComplete && lost.length === layout.domains.length ? EVERY_INSTANCE : lost.reduce((sum, n) => sum + n, 0);
    if (count > (instances.get(layout.component) ?? 0)) instances.set(layout.component, count);
  }
  return instances;
}

/** Propagates failures through one dependency graph. Each node is a function that a component provides. */
class Walk {
  constructor(walk, lists) {
    for (const name in walk) this[name] = lists[walk[name]];
    this.functionsOf = Map.groupBy(this.componentOf.keys(), f => this.componentOf[f]);
    this.downAnyway = [...this.threshold.keys()].filter(f => this.threshold[f] <= 0);
    // A direct dependency acts as a gate with a threshold of one.
    this.users = this.componentOf.map(() => []);
    this.componentOf.forEach((_, owner) => {
      for (let n = this.needStart[owner]; n < this.needStart[owner + 1]; n++) this.users[this.needChild[n]].push(owner, -1);
      for (let gate = this.gateStart[owner]; gate < this.gateStart[owner + 1]; gate++) {
        for (let n = this.gateChildStart[gate]; n < this.gateChildStart[gate + 1]; n++) this.users[this.gateChild[n]].push(owner, gate);
      }
    });
  }

  /**
   * Propagates the failures. In the result, `getRound` returns the round in which a component fails in this mode, or -1 if
   * it stays up.
   */
  run(mode, instances, isDown) {
    // Reuse the previous result if possible, because the modes of most systems share their graphs.
    if (this.last?.instances !== instances || this.last.isDown !== isDown || this.last.count !== isDown.size) this.last = { instances, isDown, count: isDown.size, ...this.#propagate(instances, isDown) };
    const { rounds } = this.last;
    return {
      getRound: component => {
        if (component < 0) return -1;
        return rounds[mode === READ ? component : this.primaryOf[component]];
      },
      isAffected: component => rounds[component] >= 0 || rounds[this.primaryOf[component]] >= 0,
    };
  }

  #propagate(instances, isDown) {
    const rounds = new Int32Array(this.users.length).fill(-1), gatesDown = new Int32Array(this.gateThreshold.length), fallen = [];
    const markFailed = (f, round) => {
      if (rounds[f] < 0) {
        rounds[f] = round;
        fallen.push(f);
      }
    };
    this.downAnyway.forEach(f => markFailed(f, 0));
    isDown.forEach(component => this.functionsOf.get(component).forEach(f => markFailed(f, 0)));
    instances.forEach((lost, component) => this.functionsOf.get(component).forEach(f => lost >= this.threshold[f] && markFailed(f, 0)));
    for (const f of fallen) {
      for (let users = this.users[f], u = 0; u < users.length; u += 2) {
        const gate = users[u + 1];
        if (gate < 0 || ++gatesDown[gate] === this.gateThreshold[gate]) markFailed(users[u], rounds[f] + 1);
      }
    }
    return { rounds };
  }
}

class Simulation {
  #walks = new Map();

  constructor(model) {
    this.model = model;
    this.positions = new Map(model.components.map((id, position) => [id, position]));
  }

  /** Simulates a failure. `losses` maps component and domain IDs to the number of failed instances, where 0 means all. */
  lose(losses) {
    const { model } = this, lostDomains = this.#findLostDomains(losses), instances = this.#countFailedInstances(losses, lostDomains);
    const atMost = addLosses(new Map(instances), model.possibleLayouts, lostDomains);
    const [certain = new Set(), perhaps = []] = model.loads.map(load => this.#findOverloaded(load, instances));
    const overloaded = new Set([...certain, ...perhaps]);
    const possible = new Set([...overloaded, ...model.held.filter(held => held.holders.some(holder => atMost.has(holder))).map(held => held.component)]);
    const runs = model.walks.map((walks, mode) => walks.map((walk, w) => this.#getWalk(walk).run(mode, ...STATE_OF_WALK[w] === MAY_STOP ? [atMost, possible] : [instances, certain])));
    const getModeFailure = (component, mode) => {
      const w = runs[mode].findIndex(run => run.getRound(component) >= 0);
      return w < 0 ? { state: UP, round: 0 } : { state: STATE_OF_WALK[w], round: runs[mode][w].getRound(component) };
    };
    const unreached = model.unreached.filter(id => losses.has(id)), unresolved = this.#followUnresolvedCalls(atMost, possible, runs);
    const isUnknown = component => unreached.length > 0 || unresolved.mayTakeDown(component);
    const getStates = component => [READ, WRITE, START].map(mode => Math.max(getModeFailure(component, mode).state, isUnknown(component) ? NOT_KNOWN : UP));
    return {
      instances,
      overloaded,
      unreached,
      suspectAddresses: unresolved.addresses,
      getStates,
      entryPoints: model.entryPoints.map(getStates),
      getFailure: component => [getModeFailure(component, READ), getModeFailure(component, WRITE)].sort((a, b) => b.state - a.state || a.round - b.round)[0],
    };
  }

  #getWalk(walk) {
    const key = Object.values(walk).join();
    if (!this.#walks.has(key)) this.#walks.set(key, new Walk(walk, this.model.lists));
    return this.#walks.get(key);
  }

  #findLostDomains(losses) {
    const { model } = this;
    const isLost = domain => domain >= 0 && (losses.has(model.domains[domain]) || isLost(model.domainParents[domain]));
    return model.domains.map((_, domain) => isLost(domain));
  }

  #countFailedInstances(losses, lostDomains) {
    const { model } = this, instances = new Map();
    for (const [id, count] of losses) {
      if (this.positions.has(id)) instances.set(this.positions.get(id), count || model.whole[this.positions.get(id)]);
    }
    for (const job of model.jobs) {
      if (job.domains.every(domain => lostDomains[domain])) instances.set(job.component, NEVER);
    }
    return addLosses(instances, model.layouts, lostDomains);
  }

  /** Returns the components whose load exceeds their remaining capacity. Repeats until no further component is overloaded. */
  #findOverloaded(load, instances) {
    for (const overloaded = new Set(); ;) {
      const runs = load.walks.map((walk, mode) => this.#getWalk(walk).run(mode, instances, overloaded));
      const isDown = component => runs.every(run => run.getRound(component) >= 0);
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

  /** Returns the unresolved addresses that may refer to failed components, and a predicate for the components that are down only then. */
  #followUnresolvedCalls(instances, overloaded, runs) {
    const { open, walks } = this.model, w = STATE_OF_WALK.indexOf(MAY_STOP), addresses = new Set();
    const worst = [READ, WRITE].map(mode => {
      for (let run = runs[mode][w], known = 0; ;) {
        const ends = open.ends.map(components => components.filter(run.isAffected));
        const calls = [...open.callers.keys()].filter(call => ends[open.kinds[call]].some(end => open.programs[end] !== open.programs[open.callers[call]]));
        if (calls.length === known) return run;
        known = calls.length;
        calls.forEach(call => addresses.add(open.names[call]));
        run = this.#getWalk(walks[mode][w]).run(mode, instances, new Set([...overloaded, ...calls.map(call => open.callers[call])]));
      }
    });
    const isDown = (some, component) => some.some(run => run.getRound(component) >= 0);
    return { addresses: [...addresses], mayTakeDown: component => isDown(worst, component) && !isDown([runs[READ][w], runs[WRITE][w]], component) };
  }
}
