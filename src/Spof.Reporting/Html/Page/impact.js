// @ts-check
// Turns a simulated failure into the states of routes, services and components, in the words of `spof fail`.

/** @type {Status[]} The states of a component, by the constants of simulation.js. */
const STATES = [['up', 'up'], ['less', 'degraded'], ['open', 'unknown'], ['warning', 'may be down'], ['error', 'down']];

/** @type {Status[]} The states of a route, from best to worst. */
const ROUTE_STATES = [
  ['up', 'up'], ['less', 'degraded'], ['open', 'may not restart'], ['open', 'unknown'], ['less', 'cannot restart'], ['warning', 'may be down'], ['error', 'down'],
];
const UNKNOWN_ROUTE = ROUTE_STATES.findIndex(status => status[1] === 'unknown');
const CERTAIN_STATES = ['degraded', 'cannot restart', 'down'];

/**
 * @param {number[]} modes The states of the reads, the writes and the startup of a component.
 * @returns {number} A position in ROUTE_STATES.
 */
function getRouteState([read, write, start]) {
  const now = Math.max(read, write);
  let label = STATES[now][1];
  if (now < MAY_STOP && start === STOPPED) label = 'cannot restart';
  if (now < NOT_KNOWN && start === MAY_STOP) label = 'may not restart';
  return ROUTE_STATES.findIndex(status => status[1] === label);
}

/**
 * @param {Target} target
 * @param {Simulation} simulation
 * @param {Losses} losses
 * @returns {Impact} The services are sorted, the worst first.
 */
function simulate(target, simulation, losses) {
  const outcome = simulation.lose(losses), lostIds = [...losses.keys()];
  const doubts = /** @type {UnreachedClient[]} */ (simulation.model.unreachedClients).filter(client => losses.has(client.serverId));
  const services = target.services.map(service => {
    const doubt = doubts.find(client => client.serviceId === service.id)?.reason;
    const routes = service.routes.map(route => {
      const states = [...route.components.map(outcome.getStates).map(getRouteState), ...lostIds.map(id => route.statesWithout?.[id] ?? UP)];
      return { name: route.name, noun: route.noun, state: Math.max(UP, ...states) || (doubt ? UNKNOWN_ROUTE : UP) };
    });
    return { id: service.id, name: service.name, doubt, routes, state: routes.reduce((worst, route) => Math.max(worst, route.state), UP) };
  });
  return { simulation, losses, outcome, services: services.sort((a, b) => b.state - a.state) };
}

/**
 * @param {ServiceState} service
 * @returns {boolean} Whether only some of its routes are in its worst state.
 */
const isAffectedInPart = service => service.routes.some(route => route.state < service.state);

/**
 * @param {MapNode} node
 * @returns {string} The name of a component, or the kind and the name of a failure domain.
 */
const getFullName = node => node.what === undefined ? `${node.kind} ${node.name}` : node.name;

/**
 * @param {Scene} scene
 * @param {Impact} impact
 * @returns {string} A sentence such as "Without redis, 2 of 10 services are affected."
 */
function describeImpact({ target, fix }, { losses, services }) {
  const failed = [...losses].map(([id, count]) => {
    const node = /** @type {MapNode} */ (target.nodes.get(id));
    return count ? `${count} of ${node.instances} instances of ${node.name}` : getFullName(node);
  });
  const scenario = `${fix ? 'After the fix, and without' : 'Without'} ${failed.join(', ')}`;
  const certain = services.filter(service => service.routes.some(route => CERTAIN_STATES.includes(ROUTE_STATES[route.state][1]))).length;
  const possible = services.filter(service => service.state > UP).length - certain;
  const all = `of ${formatCount(services.length, 'service')}`;
  if (!certain) return possible ? `${scenario}, ${possible} ${all} may be affected.` : `${scenario}, no service is affected.`;
  return `${scenario}, ${certain} ${all} ${certain === 1 ? 'is' : 'are'} affected${possible ? `, and ${possible} more may be` : ''}.`;
}

/**
 * @param {Target} target
 * @param {Impact} impact
 * @returns {string[]} The reasons for the routes whose state is unknown.
 */
function explainUnknownStates(target, { outcome, services }) {
  const unknown = services.filter(service => service.routes.some(route => route.state === UNKNOWN_ROUTE));
  return unknown.length === 0 ? [] : [
    ...outcome.unreached.map((/** @type {string} */ id) => `The callers of ${target.nodes.get(id)?.name} are unknown.`),
    ...unknown.filter(service => service.doubt).map(service => `${service.name}: ${service.doubt}.`),
    ...outcome.suspectAddresses.map(address => `${address} is unresolved, and may lead to what failed.`),
  ];
}

/**
 * @param {Impact} impact
 * @param {Part} part
 * @param {ServiceState | undefined} service The service that the component is.
 * @returns {Status | undefined} Undefined if the component is unaffected.
 */
function getComponentStatus({ simulation, losses, outcome }, part, service) {
  if (part.isUnresolved) return losses.has(part.id) ? ['gone', 'failed'] : undefined;
  const position = simulation.positions.get(part.id) ?? -1;
  const own = outcome.getFailure(position), lost = outcome.instances.get(position) ?? 0;
  if (outcome.overloaded.has(position)) return own.state === STOPPED ? ['error', 'overloaded'] : ['warning', 'may be overloaded'];
  if (own.state === STOPPED && own.round === 0) return lost < (part.instances ?? 0) ? ['error', 'too few instances'] : ['gone', 'failed'];
  if (service && service.state > UP) {
    const [tone, label] = ROUTE_STATES[service.state];
    return [tone, isAffectedInPart(service) ? `${label} in part` : label];
  }
  if (!service && own.state > UP) return STATES[own.state];
  return lost > 0 ? ['up', 'hit, still up'] : undefined;
}

/**
 * @param {Target} target
 * @param {Impact} impact
 * @returns {Map<string, Status>} The status of each affected component, by its ID.
 */
function getComponentStatuses(target, impact) {
  const services = new Map(impact.services.map(service => [service.id, service]));
  return new Map(target.parts.flatMap(part => {
    const status = getComponentStatus(impact, part, services.get(part.id));
    return status ? [[part.id, status]] : [];
  }));
}
