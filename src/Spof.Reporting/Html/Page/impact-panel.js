// @ts-check
// The panel with the result of a simulated failure.

/**
 * @param {ServiceState} service
 * @returns {string[]} A text such as "45 routes: 26 down, 19 may be down" for its routes, and one for its jobs.
 */
function countAffectedRoutes(service) {
  const counted = service.routes.filter(route => route.noun).sort((a, b) => b.state - a.state);
  return [...Map.groupBy(counted, route => route.noun)].flatMap(([noun, routes]) => {
    const affected = [...Map.groupBy(routes.filter(route => route.state > UP), route => route.state)];
    const counts = affected.map(([position, same]) => `${same.length} ${ROUTE_STATES[position][1]}`);
    return counts.length > 0 ? [`${formatCount(routes.length, noun)}: ${counts.join(', ')}`] : [];
  });
}

/**
 * @param {ServiceState} service
 * @returns {HTMLElement}
 */
function createServiceStateRow(service) {
  const createRouteRow = (/** @type {RouteState} */ route) => h('li', h('span', keepWordsWhole(route.name)), createBadge(...ROUTE_STATES[route.state]));
  const name = h('span',
    h('span.name', keepWordsWhole(service.name)),
    isAffectedInPart(service) && h('small', ' in\u00a0part'),
    countAffectedRoutes(service).map(text => h('small.counts', text)));
  const createRoutes = () => createPagedList('ul.entries', service.routes.toSorted((a, b) => b.state - a.state), createRouteRow, 8, `routes ${service.id}`);
  return createDisclosure(`service ${service.id}`, [name, createBadge(...ROUTE_STATES[service.state])], createRoutes);
}

/**
 * @param {Scene} scene
 * @returns {Content} The loss that the table of dependencies states, if the scene simulates one of its rows.
 */
function createTableLoss({ target, losses, fix }) {
  const isSimulated = (/** @type {DependencyRow} */ row) =>
    data.targets[row.target] === target && row.nodes.length === losses.size && row.nodes.every(id => losses.get(id) === 0);
  const row = !fix && data.dependencies.rows.find(isSimulated);
  return row && h('p.loss', `${data.dependencies.head[1]}: ${row.loss}`);
}

/**
 * @param {Scene} scene
 * @returns {Content}
 */
function createResetButtons({ target, losses, fix }) {
  const buttons = [...losses].map(([id, count]) => createButton(undefined, `Restore ${count ? `${count} of ` : ''}${target.nodes.get(id)?.name}`, () => restore(id)));
  if (fix) buttons.push(createButton(undefined, `Undo the fix of ${fix.name}`, () => navigate({ fix: null })));
  return h('div.row.actions.controls', buttons, createButton('reset', 'Reset all', restoreAll, { class: 'link' }));
}

/**
 * @param {Scene} scene
 * @returns {Content}
 */
function createImpactPanel(scene) {
  const { target, impact, fix } = scene, reasons = impact ? explainUnknownStates(target, impact) : [];
  return (impact || fix) && h('section.sheet.impact',
    h('h2', impact ? describeImpact(scene, impact) : 'Nothing has failed.'),
    fix && h('p.fix', `Simulated fix of ${fix.name}: ${fix.text}`),
    createTableLoss(scene),
    impact && [
      createPagedList('div.states', impact.services, createServiceStateRow, 10, 'services'),
      reasons.length > 0 && [h('h3', 'Why some are unknown'), createLines(reasons, 'reasons')],
    ],
    createResetButtons(scene));
}
