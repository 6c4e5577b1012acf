// @ts-check
// The view "Map": the diagram, the simulated failure, and the result of the same simulation for each failure domain.

/** The number of failure domains and third parties that are simulated before the user asks for all. */
const DOMAINS_SIMULATED = 100;

/** @type {Map<object, Simulation>} */
const simulationsByModel = new Map();

/** @type {Map<Simulation, Map<string, ServiceState[]>>} The affected services of each simulated row, by the ID of its node. */
const domainResults = new Map();

const mapSearch = createSearchBox('find', 'Find a component');

/**
 * Returns the values of a URL parameter, except `id`. `gone` lists complete failures, and `one` has an entry for each failed instance.
 * @param {string} key
 * @param {string} id
 * @returns {string[]}
 */
const getIdsExcept = (key, id) => state.getAll(key).filter(other => other !== id);

/** @param {string} id */
const addFailure = id => navigate({ part: id, gone: [...getIdsExcept('gone', id), id], one: getIdsExcept('one', id) });

/** @param {string} id */
const restore = id => navigate({ gone: getIdsExcept('gone', id), one: getIdsExcept('one', id) });

const restoreAll = () => navigate({ gone: null, one: null, fix: null });

/**
 * Shows the map with one failure alone.
 * @param {Target} target
 * @param {string} id
 * @param {{ isOneInstance?: boolean, fix?: string }} options
 */
function showFailure(target, id, { isOneInstance = false, fix } = {}) {
  const isPartial = isOneInstance && (target.nodes.get(id)?.instances ?? 0) > 1;
  const position = data.targets.indexOf(target);
  navigate({ tab: 'map', target: position ? `${position}` : null, part: id, gone: isPartial ? null : id, one: isPartial ? id : null, fix, find: null });
}

/**
 * Reads the failures and the fix from the URL, and simulates them.
 * @param {Target} target
 * @returns {Scene}
 */
function createScene(target) {
  /** @type {Losses} */
  const losses = new Map();
  state.getAll('one').filter(id => target.nodes.has(id)).forEach(id => losses.set(id, (losses.get(id) ?? 0) + 1));
  state.getAll('gone').filter(id => target.nodes.has(id)).forEach(id => losses.set(id, 0));
  const fix = target.fixes.find(one => one.id === state.get('fix') && one.model);
  const model = fix?.model ?? target.model;
  const simulation = simulationsByModel.get(model) ?? new Simulation(model);
  simulationsByModel.set(model, simulation);
  const impact = losses.size > 0 ? simulate(target, simulation, losses) : undefined;
  return { target, fix, simulation, losses, impact, statuses: impact ? getComponentStatuses(target, impact) : new Map() };
}

/**
 * @param {Scene} scene
 * @param {string | undefined} id
 * @returns {boolean}
 */
const isDomainLost = (scene, id) => id !== undefined && (scene.losses.has(id) || isDomainLost(scene, scene.target.nodes.get(id)?.parent));

/**
 * Creates the button that selects a component or a domain.
 * @param {MapNode} node
 * @param {string} key
 * @param {string} className
 * @param {Content} content
 * @returns {HTMLElement}
 */
const createNodeButton = (node, key, className, content) =>
  createButton(key, content, () => navigate({ part: node.id }), { class: className, 'data-node': node.id, 'aria-pressed': state.get('part') === node.id });

/**
 * @param {Scene} scene
 * @param {Part} part
 * @param {{ domainId: string, instances: number }} [share] Its instances in the domain in which the card is drawn.
 * @returns {HTMLElement}
 */
function createCard(scene, part, share) {
  const status = isDomainLost(scene, share?.domainId) ? ['gone', 'failed'] : scene.statuses.get(part.id);
  const [tone, label] = status ?? (!scene.impact && part.level ? [part.level, 'SPOF'] : []);
  const here = share && share.instances < (part.instances ?? 0) && `, ${share.instances} here`;
  return createNodeButton(part, `part ${part.id} ${share?.domainId}`, `card ${tone ?? ''} ${status ? 'hit' : ''}`,
    [createIcon(part.kind), h('b', keepWordsWhole(part.name)), h('small', part.what, here), tone && createBadge(tone, label)]);
}

/**
 * @param {Scene} scene
 * @param {MapNode} domain
 * @returns {HTMLElement}
 */
function createDomainHeading(scene, domain) {
  const badge = isDomainLost(scene, domain.id) ? createBadge('gone', 'failed') : !scene.impact && domain.level && createBadge(domain.level, 'SPOF');
  return createNodeButton(domain, `part ${domain.id}`, 'title', [h('small', domain.kind), h('b', keepWordsWhole(domain.name)), badge]);
}

/**
 * @param {Scene} scene
 * @param {string} layout "flow" or "domains".
 * @returns {Content}
 */
function createDiagram(scene, layout) {
  const { target, statuses } = scene;
  const words = getSearchWords('find'), selected = target.nodes.get(state.get('part') ?? '');
  const urgent = ['error', 'warning', undefined].flatMap(level => target.parts.filter(part => part.level === level));
  const drawCard = createCard.bind(null, scene);
  if (layout === 'domains' || words.length > 0 || urgent.length === 0) {
    const found = urgent.filter(part => containsAll(`${part.name} ${part.what} ${part.id}`, words));
    const first = target.parts.length > MOST_IN_DOMAINS ? found.filter(part => statuses.has(part.id)) : [];
    return createPlacementMap(target, groupByDomain(target, first), groupByDomain(target, found), drawCard, createDomainHeading.bind(null, scene));
  }
  const isDown = (/** @type {Part} */ part) => ['gone', 'error'].includes(statuses.get(part.id)?.[0] ?? '');
  const getEdgeClass = (/** @type {Edge} */ edge) => {
    if (isDown(edge.from) && isDown(edge.to) && edge.strength === 'hard') return 'broken';
    return edge.from === selected || edge.to === selected ? 'chosen' : '';
  };
  return createDependencyMap(target, selected?.needs ? selected : urgent[0], drawCard, getEdgeClass);
}

/**
 * @param {ServiceState} service
 * @returns {HTMLElement}
 */
function createServiceStateRow(service) {
  const createRouteRow = (/** @type {ServiceState['routes'][0]} */ route) => h('li', h('span', keepWordsWhole(route.name)), createBadge(...ROUTE_STATES[route.state]));
  const name = h('span', h('span.name', keepWordsWhole(service.name)), isAffectedInPart(service) && h('small', ' in part'));
  return createDisclosure([name, createBadge(...ROUTE_STATES[service.state])],
    () => createPagedList('ul.entries', service.routes.toSorted((a, b) => b.state - a.state), createRouteRow, 8));
}

/**
 * @param {Scene} scene
 * @param {Fix} fix
 * @returns {HTMLElement}
 */
function createFixSwitch(scene, fix) {
  const toggle = () => {
    if (fix === scene.fix) navigate({ fix: null });
    else if (scene.losses.has(fix.node)) navigate({ fix: fix.id });
    else showFailure(scene.target, fix.node, { fix: fix.id });
  };
  return createButton(`fix ${fix.id}`, fix.text, toggle, { role: 'switch', 'aria-checked': fix === scene.fix });
}

/**
 * @param {Scene} scene
 * @param {MapNode} node
 * @returns {HTMLElement}
 */
function createFailureButtons({ target, losses }, node) {
  const lost = losses.get(node.id);
  if (lost === 0) return h('div.row.actions', createButton('lose', 'Restore', () => restore(node.id)));
  return h('div.row.actions',
    createButton('lose', 'Simulate failure', () => showFailure(target, node.id), { class: 'primary' }),
    getIdsExcept('gone', node.id).concat(getIdsExcept('one', node.id)).length > 0 && createButton('add', 'Add to the failures', () => addFailure(node.id)),
    (node.instances ?? 0) > (lost ?? 0) + 1 && createButton('one', 'Fail one instance', () => navigate({ one: [...state.getAll('one'), node.id] })));
}

/**
 * @param {Scene} scene
 * @returns {HTMLElement}
 */
function createSelectionPanel(scene) {
  const { target, impact } = scene, node = target.nodes.get(state.get('part') ?? '');
  if (!node) return h('section.sheet.hint.controls', h('h2', 'What is down if this fails?'), h('p.faint', 'Select a component, host or zone on the map, and simulate its failure.'));
  const fixes = target.fixes.filter(fix => fix.node === node.id && fix.model), callers = target.callers[node.id];
  const createLink = (/** @type {Part} */ part) => createButton(undefined, part.name, () => navigate({ part: part.id }), { class: 'link' });
  const createLinks = (/** @type {string} */ title, /** @type {Part[]} */ parts = []) => parts.length > 0 && [h('h3', title), createPagedList('div.row', parts, createLink, 6)];
  const createLines = (/** @type {string} */ title, /** @type {string[]} */ lines = []) =>
    lines.length > 0 && [h('h3', title), createPagedList('div', lines, (/** @type {string} */ line) => h('p.faint', keepWordsWhole(line)), 3)];
  const hasFindings = data.risks.items.some(risk => risk.findings.some(finding => finding.node === node.id));
  return h('section.sheet.selection.controls',
    h('h2', keepWordsWhole(node.name)), h('p.faint', node.what ?? node.kind, node.whose && ` · ${node.whose}`),
    impact && h('p.verdict', describeImpact(target, impact)),
    createFailureButtons(scene, node),
    fixes.length > 0 && [h('h3', 'Try a fix'), fixes.map(fix => createFixSwitch(scene, fix))],
    !impact && [createLinks('Dependencies', node.needs?.map(edge => edge.to)), createLinks('Callers', node.users?.map(edge => edge.from))],
    createLines('If it hangs', callers?.waits), createLines('After a failover', callers?.recoveries),
    hasFindings && createButton('why', 'Show the evidence', () => showRisksAbout(node.id), { class: 'link why' }));
}

/**
 * Simulates the failure of each host, zone, region and third party alone.
 * @param {Scene} scene
 * @returns {Content}
 */
function createDomainTable({ target, simulation, fix }) {
  const all = [...target.parts.filter(part => part.kind === 'thirdparty'), ...target.domains.toSorted((a, b) => Number(a.kind === 'host') - Number(b.kind === 'host'))];
  const nodes = isPrinting || state.has('all') ? all : all.slice(0, DOMAINS_SIMULATED);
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
    createButton(undefined, keepWordsWhole(getLabel(node)), () => showFailure(target, node.id, { fix: fix?.id }), { class: 'link', 'data-failure': node.id }),
    [...Map.groupBy(/** @type {ServiceState[]} */ (results.get(node.id)), service => service.state)].map(createStateLine),
  ];
  const harmful = nodes.filter(node => results.get(node.id).length > 0).sort((a, b) => results.get(b.id).length - results.get(a.id).length);
  const harmless = nodes.filter(node => results.get(node.id).length === 0);
  const lacksZone = new Set(simulation.model.possibleLayouts.map((/** @type {{ component: number }} */ layout) => layout.component));
  const isUnplaced = (/** @type {Part} */ part) => part.shares.length === 0 || lacksZone.has(simulation.positions.get(part.id));
  const unplaced = target.domains.length > 0 ? target.parts.filter(part => part.kind !== 'thirdparty' && isUnplaced(part)) : [];
  const listNames = (/** @type {string} */ label, /** @type {string[]} */ names) =>
    names.length > 0 && h('p.actions', label, createPagedList('span.names', names, (/** @type {string} */ name) => h('span', keepWordsWhole(name)), 12));
  return all.length > 0 && h('section.sheet.failures', h('h2', 'Hosts, zones, regions and third parties'),
    h('p.faint', `The same simulation, for the failure of each one alone${fix ? `, after the fix of ${fix.name}` : ''}.`),
    harmful.length > 0 && createTable(['If this fails', 'Services'], harmful, getCells),
    listNames('No service is known to be affected by: ', harmless.map(getLabel)),
    listNames('The files name no host or zone for these, so they may fail with any: ', unplaced.map(part => part.name)),
    nodes.length < all.length && createButton(undefined, `Simulate ${all.length - nodes.length} more`, () => navigate({ all: '1' }), { class: 'more' }));
}

/** @param {KeyboardEvent} event */
function handleMapKey(event) {
  const focused = /** @type {HTMLElement} */ (event.target), id = focused.dataset.node;
  if (!id || event.ctrlKey || event.metaKey || event.altKey) return;
  const all = /** @type {HTMLElement[]} */ ([...document.querySelectorAll('[data-node]')]);
  const [next, previous] = [1, -1].map(step => () => all[all.indexOf(focused) + step]?.focus());
  /** @type {Record<string, () => void>} */
  const actions = { x: () => addFailure(id), r: () => restore(id), R: restoreAll, '/': () => mapSearch.focus(), ArrowDown: next, ArrowRight: next, ArrowUp: previous, ArrowLeft: previous };
  if (Object.hasOwn(actions, event.key)) {
    event.preventDefault();
    actions[event.key]();
  }
}

/**
 * @param {Scene} scene
 * @returns {Content}
 */
function createResetButtons({ target, losses, fix }) {
  const buttons = [...losses].map(([id, count]) => createButton(undefined, `Restore ${count ? `${count} of ` : ''}${target.nodes.get(id)?.name}`, () => restore(id)));
  if (fix) buttons.push(createButton(undefined, `Undo the fix of ${fix.name}`, () => navigate({ fix: null })));
  return buttons.length > 0 && h('div.row.controls', buttons, createButton('reset', 'Reset all', restoreAll, { class: 'link' }));
}

/**
 * @param {Target} target
 * @returns {HTMLElement}
 */
function createMapView(target) {
  attachEdges(target);
  const scene = createScene(target), { impact } = scene;
  const layout = isPrinting ? 'domains' : state.get('view') ?? (innerWidth > 900 && canDrawWholeGraph(target) ? 'flow' : 'domains');
  const layouts = Object.entries({ flow: 'Dependencies', domains: 'Placement' })
    .map(([name, label]) => createButton(name, label, () => navigate({ view: name, find: null }), { 'aria-pressed': layout === name }));
  const unknownIds = new Set(['part', 'gone', 'one'].flatMap(key => state.getAll(key)).filter(id => !target.nodes.has(id)));
  mapSearch.value = state.get('find') ?? '';
  announce(impact ? describeImpact(target, impact) : '');
  return h('div.stack',
    !isPrinting && unknownIds.size > 0 && h('p.sheet.notice', `The URL names ${[...unknownIds].join(', ')}, which this deployment does not have.`),
    h('div.split',
      h('section.sheet.map', { 'aria-label': 'Map', keydown: handleMapKey },
        h('div.bar.controls', h('div.choice', layouts), mapSearch),
        createDiagram(scene, layout), createResetButtons(scene),
        h('p.keys.controls', 'On the map: arrows move, ', h('kbd', 'x'), ' adds a failure, ', h('kbd', 'r'), ' restores. The URL stores the current view.')),
      h('div.stack.side', createSelectionPanel(scene),
        impact && h('section.sheet.impact', h('h2', describeImpact(target, impact)), createPagedList('div.states', impact.services, createServiceStateRow, 10)))),
    createDomainTable(scene));
}
