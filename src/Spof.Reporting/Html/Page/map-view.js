// @ts-check
// The view "Map": the diagram, the panels beside it, and the table of failure domains.

/**
 * @param {Scene} scene
 * @param {MapNode} node
 * @returns {string}
 */
const describeNode = ({ fix }, node) => [node.what ?? node.kind, fix?.node === node.id && 'before the fix'].filter(Boolean).join(', ');

/**
 * Creates the button that selects a component or a domain.
 * @param {MapNode} node
 * @param {string} key
 * @param {string} className
 * @param {Content} content
 * @returns {HTMLElement}
 */
const createNodeButton = (node, key, className, content) =>
  createButton(key, content, () => selectNode(node.id), { class: className, tabindex: -1, 'data-node': node.id, 'aria-pressed': state.get('part') === node.id });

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
    [createIcon(part.kind), h('b', keepWordsWhole(part.name)), h('small', describeNode(scene, part), here), tone && createBadge(tone, label)]);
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
 * @param {Target} target
 * @returns {Part[]} The components, the most urgent first.
 */
const sortByUrgency = target => ['error', 'warning', undefined].flatMap(level => target.parts.filter(part => part.level === level));

/**
 * @param {Scene} scene
 * @param {string[]} words The words to search for.
 * @returns {Content}
 */
function createPlacementDiagram(scene, words) {
  const { target, statuses } = scene;
  const found = sortByUrgency(target).filter(part => containsAll(`${part.name} ${part.what} ${part.id}`, words));
  const first = target.parts.length > MOST_IN_DOMAINS ? found.filter(part => statuses.has(part.id)) : [];
  return createPlacementMap(target, groupByDomain(target, first), groupByDomain(target, found), createCard.bind(null, scene), createDomainHeading.bind(null, scene));
}

/**
 * @param {Scene} scene
 * @returns {Content}
 */
function createDependencyDiagram(scene) {
  const { target, statuses } = scene, selected = target.nodes.get(state.get('part') ?? '');
  const isDown = (/** @type {Part} */ part) => ['gone', 'error'].includes(statuses.get(part.id)?.[0] ?? '');
  const getEdgeClass = (/** @type {Edge} */ edge) => {
    if (isDown(edge.from) && isDown(edge.to) && edge.strength === 'hard') return 'broken';
    return !isPrinting && (edge.from === selected || edge.to === selected) ? 'chosen' : '';
  };
  const focus = selected?.needs ? selected : sortByUrgency(target)[0];
  return focus ? createDependencyMap(target, focus, createCard.bind(null, scene), getEdgeClass) : h('p', 'No component to show.');
}

/** @returns {HTMLElement[]} */
const getNodeButtons = () => /** @type {HTMLElement[]} */ ([...document.querySelectorAll('.map [data-node]')]);

/** Makes the map one stop of the Tab key, so that the panel comes next. The arrow keys move within it. */
function updateTabStop() {
  const buttons = getNodeButtons(), current = findCurrentNode() ?? buttons[0];
  buttons.forEach(button => button.tabIndex = button === current ? 0 : -1);
}

/** @param {KeyboardEvent} event */
function handleMapKey(event) {
  const focused = /** @type {HTMLElement} */ (event.target), id = focused.dataset.node;
  if (event.key === 'Escape' && state.has('part') && !focused.matches('input')) closePanel();
  if (!id || event.ctrlKey || event.metaKey || event.altKey) return;
  const all = getNodeButtons();
  const [next, previous] = [1, -1].map(step => () => all[all.indexOf(focused) + step]?.focus());
  /** @type {Record<string, () => void>} */
  const actions = {
    x: () => addFailure(id),
    r: () => restore(id),
    R: restoreAll,
    '/': () => findByData('key', 'find')?.focus(),
    ArrowDown: next,
    ArrowRight: next,
    ArrowUp: previous,
    ArrowLeft: previous,
  };
  if (Object.hasOwn(actions, event.key)) {
    event.preventDefault();
    actions[event.key]();
  }
}

/**
 * @param {Target} target
 * @returns {HTMLElement}
 */
function createMapView(target) {
  const scene = createScene(target), { impact } = scene;
  const layout = state.get('view') ?? (innerWidth > 900 && canDrawWholeGraph(target) ? 'flow' : 'domains');
  const layouts = Object.entries({ flow: 'Dependencies', domains: 'Placement' })
    .map(([name, label]) => createButton(name, label, () => navigate({ view: name, find: null }), { 'aria-pressed': layout === name }));
  const createDiagram = () => {
    const words = getSearchWords('find');
    return layout === 'domains' || words.length > 0 ? createPlacementDiagram(scene, words) : createDependencyDiagram(scene);
  };
  const unknownIds = new Set(['part', 'gone', 'one'].flatMap(key => state.getAll(key)).filter(id => !target.nodes.has(id)));
  announce(impact ? describeImpact(scene, impact) : '');
  return h('div.stack',
    unknownIds.size > 0 && h('p.sheet.notice', `The URL names ${[...unknownIds].join(', ')}, which this deployment does not have.`),
    h('div.split', { keydown: handleMapKey },
      h('section.sheet.map', { 'aria-label': 'Map', focusin: updateTabStop },
        h('div.bar', h('div.choice', layouts), createSearchBox('find', 'Find a component')),
        createSearchRegion(createDiagram),
        h('p.keys', 'On the map: arrows move, ', h('kbd', 'x'), ' adds a failure, ', h('kbd', 'r'), ' restores. The URL stores the current view.')),
      h('div.stack.side', createSelectionPanel(scene), createImpactPanel(scene))),
    createDomainTable(scene));
}
