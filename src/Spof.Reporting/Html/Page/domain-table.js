// @ts-check
// The table below the map, with the simulated failure of each host, zone, region and third party.

/** The number of failure domains and third parties that are simulated before the user asks for all. */
const DOMAINS_SIMULATED = 100;

/** @type {Map<Simulation, Map<string, ServiceState[]>>} The affected services of each simulated row, by the ID of its node. */
const domainResults = new Map();

/**
 * Simulates the failure of each host, zone, region and third party alone.
 * @param {Scene} scene
 * @returns {Content}
 */
function createDomainTable({ target, simulation, fix }) {
  const all = [...target.parts.filter(part => part.kind === 'thirdparty' && !part.isUnresolved), ...target.domains.toSorted((a, b) => Number(a.kind === 'host') - Number(b.kind === 'host'))];
  const nodes = state.has('all') ? all : all.slice(0, DOMAINS_SIMULATED);
  const results = domainResults.get(simulation) ?? new Map();
  domainResults.set(simulation, results);
  for (const { id } of nodes.filter(node => !results.has(node.id))) {
    results.set(id, simulate(target, simulation, new Map([[id, 0]])).services.filter(service => service.state > UP));
  }

  const namesakes = Map.groupBy(all, getFullName);
  const getLabel = (/** @type {MapNode} */ node) => namesakes.get(getFullName(node))?.length === 1 ? getFullName(node) : `${getFullName(node)} (${node.id})`;
  const createStateLine = (/** @type {[number, ServiceState[]]} */ [position, services]) => h('div.row', createBadge(...ROUTE_STATES[position]),
    createPagedList('span.names', services, (/** @type {ServiceState} */ service) => h('span', h('span.name', keepWordsWhole(service.name)), isAffectedInPart(service) && ' in part'), 12));
  const getCells = (/** @type {MapNode} */ node) => [
    createButton(undefined, keepWordsWhole(getLabel(node)), () => showFailure(target, [node.id], { fix: fix?.id }), { class: 'link', 'data-failure': node.id }),
    [...Map.groupBy(/** @type {ServiceState[]} */ (results.get(node.id)), service => service.state)].map(createStateLine),
  ];
  const harmful = nodes.filter(node => results.get(node.id).length > 0).sort((a, b) => results.get(b.id).length - results.get(a.id).length);
  const harmless = nodes.filter(node => results.get(node.id).length === 0);
  const lacksZone = new Set(simulation.model.possibleLayouts.map((/** @type {{ component: number }} */ layout) => layout.component));
  const isUnplaced = (/** @type {Part} */ part) => part.shares.length === 0 || lacksZone.has(simulation.positions.get(part.id));
  const unplaced = target.domains.length > 0 ? target.parts.filter(part => part.kind !== 'thirdparty' && !part.isUnresolved && isUnplaced(part)) : [];
  const listNames = (/** @type {string} */ label, /** @type {string[]} */ names) =>
    names.length > 0 && h('p.actions', label, createPagedList('span.names', names, (/** @type {string} */ name) => h('span', keepWordsWhole(name)), 12));
  return all.length > 0 && h('section.sheet.failures', h('h2', 'Hosts, zones, regions and third parties'),
    h('p.faint', `The same simulation, for the failure of each one alone${fix ? `, after the fix of ${fix.name}` : ''}.`),
    harmful.length > 0 && createTable(['If this fails', 'Services'], harmful, getCells, { key: 'domains' }),
    listNames('No service is known to be affected by: ', harmless.map(getLabel)),
    listNames('The files name no host or zone for these, so they may fail with any: ', unplaced.map(part => part.name)),
    nodes.length < all.length && createButton(undefined, `Simulate ${all.length - nodes.length} more`, () => navigate({ all: '1' }), { class: 'more' }));
}
