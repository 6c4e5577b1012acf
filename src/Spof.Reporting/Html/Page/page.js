// The page is rendered from the URL fragment, which stores the tab, the selection and the simulated failures.

const TABS = { services: 'Overview', map: 'Map', findings: 'Findings', fixes: 'Fixes', domains: 'Failure domains', load: 'Load', budget: 'Downtime', accepted: 'Accepted', coverage: 'Coverage', method: 'Method' };
const STATES = [['up', 'up'], ['less', 'degraded'], ['open', 'unknown'], ['warning', 'may be down'], ['error', 'down']];

/** The states of a route after a failure, from best to worst, as in `spof fail`. */
const ROUTE_STATES = [
  ['up', 'up'], ['less', 'degraded'], ['open', 'may not restart'], ['open', 'unknown'], ['less', 'cannot restart'], ['warning', 'may be down'], ['error', 'down'],
];
const CERTAIN_STATES = ['degraded', 'cannot restart', 'down'];

async function decompressJson(id) {
  const text = getById(id).textContent, bytes = Uint8Array.fromBase64?.(text) ?? Uint8Array.from(atob(text), c => c.charCodeAt(0));
  return new Response(new Response(bytes).body.pipeThrough(new DecompressionStream('deflate'))).json();
}

const targets = await decompressJson('overview');
targets.forEach(one => one.nodes = new Map([...one.parts, ...one.domains].map(node => [node.id, node])));
let state, target, losses, fix, simulation, outcome;

function navigate(changes) {
  for (const [key, value] of Object.entries(changes)) {
    state.delete(key);
    [value].flat().filter(one => one).forEach(one => state.append(key, one));
  }
  history['find' in changes ? 'replaceState' : 'pushState'](null, '', `#${state}`);
  render();
}

/**
 * Returns the IDs of a URL parameter, except `id`. `gone` lists complete failures, and `one` has an entry for each failed
 * instance.
 */
const getIdsExcept = (key, id) => state.getAll(key).filter(other => other !== id);
const simulateFailure = id => navigate({ tab: 'map', part: id, gone: [...getIdsExcept('gone', id), id], one: getIdsExcept('one', id) });
const restore = id => navigate({ gone: getIdsExcept('gone', id), one: getIdsExcept('one', id) });
const restoreAll = () => navigate({ gone: null, one: null, fix: null });

function readState() {
  state = new URLSearchParams(location.hash.slice(1));
  target = targets[Number(state.get('target'))] ?? targets[0];
  losses = new Map();
  state.getAll('one').filter(id => target.nodes.has(id)).forEach(id => losses.set(id, (losses.get(id) ?? 0) + 1));
  state.getAll('gone').filter(id => target.nodes.has(id)).forEach(id => losses.set(id, 0));
  fix = target.fixes?.find(one => one.id === state.get('fix') && one.model);
  const tried = fix ?? target;
  simulation = tried.model && (tried.simulation ??= new Simulation(tried.model));
  outcome = losses.size > 0 && simulation?.lose(losses);
}

/** Returns the tone, label and failure round of a component after the simulation, or undefined if it is unaffected. */
function getComponentStatus(part) {
  const position = outcome && simulation.positions.get(part.id);
  if (!outcome || position === undefined) return undefined;
  const own = outcome.getFailure(position), lost = outcome.instances.get(position) ?? 0;
  if (outcome.overloaded.has(position)) return own.state === STOPPED ? ['error', 'overloaded', 0] : ['warning', 'may be overloaded', 0];
  if (own.state === STOPPED && own.round === 0) return lost < part.instances ? ['error', 'too few instances', 0] : ['gone', 'failed', 0];
  const worst = (part.routes ?? []).map(id => outcome.getFailure(simulation.positions.get(id) ?? -1)).reduce((a, b) => b.state > a.state ? b : a, own);
  if (worst !== own && worst.state === STOPPED) return ['error', 'routes down', worst.round];
  if (worst.state > UP) return [...STATES[worst.state], worst.round];
  return lost > 0 ? ['up', 'hit, still up', 0] : undefined;
}

const getSelectionAttributes = node => ({ 'data-node': node.id, 'aria-pressed': state.get('part') === node.id, dblclick: () => simulateFailure(node.id) });
const isDomainLost = id => losses.has(id) || (target.nodes.has(id) && isDomainLost(target.nodes.get(id).parent));

function createCard(part, share) {
  const [tone, word] = (isDomainLost(share?.domainId) ? ['gone', 'failed'] : getComponentStatus(part)) ?? (!outcome && part.level ? [part.level, 'SPOF'] : []);
  return createButton(`part ${part.id} ${share?.domainId}`, [
    createIcon(part.kind), h('b', keepWordsWhole(part.name)), h('small', part.what, share?.instances < part.instances && `, ${share.instances} here`), tone && createBadge(tone, word),
  ], () => navigate({ part: part.id, ...getActiveTab() === 'services' && { tab: 'map' } }), { ...getSelectionAttributes(part), class: `card ${tone ?? ''} ${outcome && tone ? 'hit' : ''}` });
}

const createDomainHeading = domain => createButton(`part ${domain.id}`, [h('small', domain.kind), h('b', keepWordsWhole(domain.name)), isDomainLost(domain.id) ? createBadge('gone', 'failed') : !outcome && domain.level && createBadge(domain.level, 'SPOF')],
  () => navigate({ part: domain.id }), { ...getSelectionAttributes(domain), class: 'title' });

function createMap(view, fallen) {
  const wanted = (state.get('find') ?? '').toLowerCase(), selected = target.nodes.get(state.get('part'));
  const urgent = target.urgentParts ??= ['error', 'warning', undefined].flatMap(level => target.parts.filter(part => part.level === level));
  if (view === 'domains' || wanted) {
    const isWanted = part => part.name.toLowerCase().includes(wanted), first = target.parts.length > MOST_IN_DOMAINS ? [...fallen.keys()].filter(isWanted) : [];
    return createPlacementMap(target, groupByDomain(target, first), wanted ? groupByDomain(target, urgent.filter(isWanted)) : target.places ??= groupByDomain(target, urgent), createCard, createDomainHeading);
  }
  attachEdges(target);
  const isDown = part => ['gone', 'error'].includes(fallen.get(part)?.[0]);
  const getEdgeClass = edge => {
    if (isDown(edge.from) && isDown(edge.to) && edge.strength === 'hard') return 'broken';
    return [edge.from, edge.to].includes(selected) ? 'chosen' : '';
  };
  return createDependencyMap(target, selected?.needs ? selected : urgent[0], createCard, getEdgeClass);
}

/** Returns the position in ROUTE_STATES of a route after the simulated failure. */
function getRouteState(route) {
  const getLabel = ([read, write, start]) => {
    const now = Math.max(read, write);
    if (now >= MAY_STOP) return STATES[now][1];
    if (start === STOPPED) return 'cannot restart';
    return start === MAY_STOP && now < NOT_KNOWN ? 'may not restart' : STATES[now][1];
  };
  return Math.max(...route.components.map(outcome.getStates).map(getLabel).map(word => ROUTE_STATES.findIndex(state => state[1] === word)));
}

/** Returns each service with the states of its routes, the worst first. */
const getServiceStates = () => outcome.services ??= target.routes
  .map((routes, i) => ({ name: target.serviceNames[i], routes: routes.map(route => ({ name: route.name, state: getRouteState(route) })) }))
  .map(service => ({ ...service, state: Math.max(...new Set(service.routes.map(route => route.state))) }))
  .sort((a, b) => b.state - a.state);

function describeImpact() {
  const services = getServiceStates();
  const certain = services.filter(service => service.routes.some(route => CERTAIN_STATES.includes(ROUTE_STATES[route.state][1]))).length;
  const possible = services.filter(service => service.state > UP).length - certain;
  const all = `of ${services.length} service${services.length === 1 ? '' : 's'}`;
  if (!certain) return possible ? `${possible} ${all} may be affected` : 'no service is affected';
  return `${certain} ${all} ${certain === 1 ? 'is' : 'are'} affected${possible ? `, and ${possible} more may be` : ''}`;
}

function createServiceStateRow({ name, routes, state }) {
  const worst = routes.filter(route => route.state === state).length;
  const share = state > UP && worst < routes.length && h('small', ' in part');
  return h('details', h('summary', h('span', keepWordsWhole(name), share), createBadge(...ROUTE_STATES[state])),
    createPagedList('ul.entries', routes.toSorted((a, b) => b.state - a.state), route => h('li', h('span', keepWordsWhole(route.name)), createBadge(...ROUTE_STATES[route.state])), 8));
}

function createImpactPanel(fallen) {
  if (!outcome) return undefined;
  const waves = [...Map.groupBy([...fallen].filter(([, [tone]]) => tone === 'gone' || tone === 'error'), ([, fate]) => fate[2]).values()];
  const formatNames = wave => wave.slice(0, 4).map(([part]) => part.name).join(', ') + (wave.length > 4 ? ` and ${wave.length - 4} more` : '');
  return h('section.sheet', h('h2.sentence', describeImpact()), createPagedList('div.states', getServiceStates(), createServiceStateRow, 10),
    waves.length > 1 && [h('h3', 'Order of failures'), createPagedList('ol.wave', waves, wave => h('li', formatNames(wave)), 5)]);
}

/** Creates a row of the service table. Its routes are rendered when the row is first expanded. */
function createServiceRow(service) {
  const routes = h('div'), position = target.services.indexOf(service);
  const createRouteRow = one => h('li', h('span.route', keepWordsWhole(one.name)), h('span', (one.dependencies.length ? one.dependencies : ['no remote dependencies']).map(line => h('p', line))));
  const toggle = async () => {
    await detailsLoaded;
    if (!routes.hasChildNodes()) routes.append(...createPagedList('ul.routes', target.routes[position], createRouteRow, 25));
  };
  return h('details', { toggle },
    h('summary', h('b', createBadge(service.tone, h('span.unseen', { error: 'at risk', up: 'redundant', open: 'unknown' }[service.tone])), h('span', keepWordsWhole(service.name))),
      h('small', service.size), h('span', service.summary.map((clause, i) => h(i ? 'span.clause.faint' : 'span.clause', clause)))),
    routes);
}

const createServiceTable = size => h('section.sheet', h('h2', 'Services'), h('p.faint', 'The dependencies of each service that are not known to be redundant. Open a service to see its routes.'),
  target.services.length ? createPagedList('div.services', target.services, createServiceRow, size) : h('p', 'No service was found.'),
  target.serviceCount > target.services.length && h('p.faint', `These are the first ${target.services.length} of ${target.serviceCount}. "spof routes" lists all of them.`));

const describeRisk = risk => [
  h('div.bar', createBadge(risk.level, risk.level), h('small', risk.rule)), h('p', keepWordsWhole(risk.text)),
  ...risk.lines.map(([at, text]) => h('code', h('span.faint', keepWordsWhole(at)), '  ', text)), ...risk.fixes.map(text => h('p.faint', keepWordsWhole(text)))];

const createRiskRow = risk => h('li',
  describeRisk(risk), risk.parts.map(part => h('div.part', describeRisk(part))), risk.omitted && h('p.faint', risk.omitted),
  h('div.row.controls', target.nodes.has(risk.node) && createButton(undefined, 'Simulate failure', () => simulateFailure(risk.node), { class: 'link' }),
    createButton(undefined, 'Show the evidence', () => navigate({ tab: 'findings', about: risk.node }), { class: 'link' })));

const createRiskList = size => target.risks.length > 0 && h('section.sheet', h('h2', 'Risks'), createPagedList('ol.risks', target.risks, createRiskRow, size));

const STATUS_TONES = { question: 'open', accepted: 'note', safe: 'up' };

function createFailureModeRow(mode) {
  const tone = STATUS_TONES[mode.status] ?? mode.status, name = keepWordsWhole(mode.name);
  return h('tr',
    h('td', createBadge(tone, mode.status), h('p', target.nodes.has(mode.node) ? createButton(undefined, name, () => simulateFailure(mode.node), { class: 'link', title: 'Simulate failure' }) : name)),
    h('td', { 'data-label': 'Users lose' }, keepWordsWhole(mode.loss), h(`progress.share.${tone}`, { value: mode.share, 'aria-label': 'Share of the primary function' })),
    h('td', { 'data-label': 'Why' }, keepWordsWhole(mode.why)),
    h('td', { 'data-label': 'Fix' }, keepWordsWhole(mode.fix ?? ''),
      mode.at && h('p', createButton(undefined, keepWordsWhole(mode.at.split('/').at(-1)), () => navigate({ tab: 'findings', about: mode.about }), { class: 'link', title: mode.at }))));
}

function createFailureModeTable(size) {
  const body = h('tbody'), more = appendPaged(body, target.failureModes, createFailureModeRow, size);
  return h('section.sheet.modes', h('h2', 'Components by their loss'), h('p.faint', keepWordsWhole(`Serves users: ${target.servedBy}`)),
    h('table', h('thead', h('tr', ['If this fails', 'Users lose', 'Why', 'Fix'].map(name => h('th', { scope: 'col' }, name)))), body), more,
    target.unresolvedCalls && h('p.faint', target.unresolvedCalls));
}

/** Creates the map of the first services and of the components in the first failure modes, without their soft dependencies. */
function createPrimaryMap() {
  attachEdges(target);
  const getParts = id => target.nodes.get(id)?.needs ? [target.nodes.get(id)] : target.parts.filter(part => part.shares.some(share => share.domainId === id));
  const ids = [...target.services.slice(0, 2).map(service => service.id), ...target.failureModes.slice(0, MOST_IN_OVERVIEW).map(mode => mode.node)];
  const ranked = [...new Set(ids.flatMap(getParts))].slice(0, MOST_IN_OVERVIEW);
  const getCallers = part => part.users.filter(edge => edge.strength !== 'soft').map(edge => edge.from);
  const omittedCallers = ranked.map(getCallers).filter(callers => !callers.some(caller => ranked.includes(caller))).flatMap(callers => callers.slice(0, 1));
  const parts = [...new Set([...ranked, ...omittedCallers])];
  const edges = parts.flatMap(part => part.needs).filter(edge => edge.strength !== 'soft' && parts.includes(edge.to));
  return h('section.sheet.primary-map', h('h2', 'Primary function'), createFlow(parts, edges, createCard, () => ''));
}

const createServicesTab = () => h('div.stack',
  createRiskList(10), target.failureModes.length > 0 && [createFailureModeTable(8), createPrimaryMap()], createServiceTable(20));

const formatFixTitle = one => `${target.nodes.get(one.node)?.name ?? one.id}: ${one.text}`;

function toggleFix(one) {
  if (one === fix) navigate({ fix: null });
  else navigate({ tab: 'map', fix: one.id, part: one.node, ...losses.size ? {} : { gone: one.node } });
}

const createFixSwitch = (one, label) => createButton(`fix ${one.id}`, label, () => toggleFix(one), { role: 'switch', 'aria-checked': one === fix });

function createSelectionPanel() {
  const node = target.nodes.get(state.get('part'));
  if (!node) return h('section.sheet.hint', h('h2', 'What is down if this fails?'), h('p.faint', 'Select a component, host or zone on the map, and simulate its failure.'));
  attachEdges(target);
  const lost = losses.get(node.id), fixes = (target.fixes ?? []).filter(one => one.node === node.id && one.model);
  const createLinks = (title, edges, end) => edges?.length > 0 && [h('h3', title), createPagedList('div.row', edges, edge => createButton(undefined, edge[end].name, () => navigate({ part: edge[end].id }), { class: 'link' }), 6)];
  const callers = target.callers?.[node.id];
  const createLines = (title, lines) => lines?.length > 0 && [h('h3', title), createPagedList('div', lines, line => h('p.faint', keepWordsWhole(line)), 3)];
  return h('section.sheet.selection', h('h2', keepWordsWhole(node.name)), h('p.faint', node.what ?? node.kind, node.whose && ` · ${node.whose}`), outcome && h('p.verdict', describeImpact()),
    h('div.row.actions',
      createButton('lose', lost === 0 ? 'Restore' : 'Simulate failure', () => (lost === 0 ? restore : simulateFailure)(node.id), { class: lost === 0 ? undefined : 'primary' }),
      lost !== 0 && node.instances > (lost ?? 0) + 1 && createButton('one', 'Fail one instance', () => navigate({ one: [...state.getAll('one'), node.id] }))),
    fixes.length > 0 && [h('h3', 'Try a fix'), fixes.map(one => createFixSwitch(one, one.text))],
    !outcome && [createLinks('Dependencies', node.needs, 'to'), createLinks('Callers', node.users, 'from')],
    createLines('If it hangs', callers?.waits), createLines('After a failover', callers?.recoveries),
    target.findings?.some(f => f.node === node.id) && createButton('why', 'Show the evidence', () => navigate({ tab: 'findings', about: node.id }), { class: 'link why' }));
}

function getAffectedComponents() {
  const getComponent = id => target.nodes.get(id) ?? target.parts[target.owners[id]];
  const touched = new Set(outcome ? [...outcome.getAffected()].map(position => getComponent(simulation.model.components[position])) : []);
  return new Map([...touched].filter(part => part).map(part => [part, getComponentStatus(part)]).filter(([, fate]) => fate).sort((a, b) => a[1][2] - b[1][2]));
}

const search = h('input', { type: 'search', placeholder: 'Find a component', 'aria-label': 'Find a component', 'data-key': 'find', input: () => navigate({ find: search.value }) });

function createMapTab() {
  const view = state.get('view') ?? (innerWidth > 900 && canDrawWholeGraph(target) ? 'flow' : 'domains'), fallen = getAffectedComponents();
  search.value = state.get('find') ?? '';
  return h('div.split',
    h('section.sheet.map', { 'aria-label': 'Map', keydown: handleMapKey },
      h('div.bar', h('div.choice', Object.entries({ flow: 'Dependencies', domains: 'Placement' }).map(([name, label]) => createButton(name, label, () => navigate({ view: name, find: null }), { 'aria-pressed': view === name }))), search),
      createMap(view, fallen),
      (losses.size > 0 || fix) && h('div.row.strip', [...losses].map(([id, count]) => createButton(undefined, `Restore ${count ? `${count} of ` : ''}${target.nodes.get(id).name}`, () => restore(id))),
        fix && createButton(undefined, `Undo the fix of ${target.nodes.get(fix.node)?.name ?? fix.id}`, () => navigate({ fix: null })), createButton('reset', 'Reset all', restoreAll, { class: 'link' })),
      h('p.keys', 'On the map: arrows move, ', h('kbd', 'x'), ' simulates a failure, ', h('kbd', 'r'), ' restores. The URL stores the current view.')),
    h('div.stack.side', createSelectionPanel(), createImpactPanel(fallen)));
}

function handleMapKey(event) {
  const id = event.target.dataset.node, all = [...event.currentTarget.querySelectorAll('[data-node]')];
  const createFocusMover = by => () => all[all.indexOf(event.target) + by]?.focus();
  const action = { x: () => simulateFailure(id), r: () => restore(id), R: restoreAll, '/': () => search.focus(), ArrowDown: createFocusMover(1), ArrowRight: createFocusMover(1), ArrowUp: createFocusMover(-1), ArrowLeft: createFocusMover(-1) }[event.key];
  if (id && action && !event.ctrlKey && !event.metaKey && !event.altKey) {
    event.preventDefault();
    action();
  }
}

const createFindingRow = (finding, isOpen) => h('details', { open: isOpen ? '' : undefined },
  h('summary', createBadge(finding.level, finding.level), h('b', keepWordsWhole(finding.name)), h('span', finding.state && h('em', finding.state), finding.message)),
  h('div.evidence',
    h('ol.chain', finding.chain.map(hop => h(hop.isInferred ? 'li.inferred' : 'li', h('small', `${hop.layer} · ${hop.at}${hop.isInferred ? ' · inferred' : ''}${hop.whose ? ` · ${hop.whose}` : ''}`), h('code', hop.text)))),
    h('div', finding.services.length > 0 && [h('h3', finding.impactLabel), h('ul.plain', finding.services.map(service => h('li', keepWordsWhole(service))))],
      h('h3', 'Fix'), h('p', finding.fix),
      finding.edit && [h('h3', 'Edit of spof fix'), h('p', finding.edit.text), h('pre.edit', finding.edit.lines.join('\n'))],
      h('h3', `Severity of ${finding.rule}`), h('p.faint', finding.basis),
      h('h3', 'To accept it'), h('code', finding.accept),
      target.nodes.has(finding.node) && h('div.row.actions.controls', createButton(undefined, 'Simulate failure', () => simulateFailure(finding.node), { class: 'primary' })))));

function createFindingsTab() {
  const about = state.get('about'), findings = target.findings.filter(f => !about || f.node === about);
  return h('section.sheet', h('h2', about ? `Findings about ${findings[0]?.name ?? 'this component'}` : 'Findings, the most urgent first'),
    target.findingCount > target.findings.length && h('p.faint', `The page holds the first ${target.findings.length} of ${target.findingCount}; the JSON result has all of them.`),
    findings.length ? createPagedList('div', findings, f => createFindingRow(f, f === findings[0]), 30) : h('p', 'Nothing to list.'));
}

const createFixRow = one => h('li', one.model ? createFixSwitch(one, formatFixTitle(one)) : h('b', formatFixTitle(one)), h('p', one.effect), h('p.faint', one.caution));

const createFixesTab = () => h('section.sheet', h('h2', 'Fixes, the most urgent first'), h('p.faint', 'Each fix was checked against the model. Turn one on to simulate the same failure with it. Costs are relative, as in "spof advise".'),
  target.fixes.length ? createPagedList('ol.fixes', target.fixes, createFixRow, 30) : h('p', 'No fix was simulated. Each finding describes its own fix.'));

const createTables = (tab, size) => target.tables[tab].map(one => createTable(one, size));

function renderHeader(tab) {
  const isDark = (state.get('theme') ?? (matchMedia('(prefers-color-scheme: dark)').matches ? 'dark' : 'light')) === 'dark';
  const shown = `${targets.indexOf(target)} ${tab} ${isDark}`;
  if (getById('tabs').dataset.shown === shown) return;
  getById('tabs').dataset.shown = shown;
  const createTabLink = (name, key, children, attributes) => createButton(key + name, children, () => navigate({ tab: name, about: null }), attributes);
  document.documentElement.className = isDark ? 'dark' : 'light';
  const createTargetOption = (one, i) => h('option', { value: i, selected: one === target ? '' : undefined }, `${one.name} (${i + 1} of ${targets.length})`);
  getById('tools').replaceChildren(
    targets.length < 2 ? '' : h('select', { 'aria-label': 'Deployment', 'data-key': 'target', change: event => navigate({ target: event.target.value, part: null, gone: null, one: null, fix: null, about: null }) },
      targets.map(createTargetOption)),
    createButton('theme', isDark ? 'Light' : 'Dark', () => navigate({ theme: isDark ? 'light' : 'dark' })), createButton('print', 'Print', () => print()));
  getById('summary').replaceChildren(h('div', h('h1', target.headline), h('p.lead', target.lead)),
    h('div.figures', target.figures.map(figure => createTabLink(figure.tab, 'figure', [h('b', figure.value), h('small', figure.label)]))));
  getById('tabs').replaceChildren(...Object.entries(TABS).map(([name, label]) => createTabLink(name, 'tab', label, { 'aria-current': name === tab ? 'page' : undefined })));
}

function createTabContent(tab) {
  if (tab === 'services') return createServicesTab();
  if (tab === 'map') return createMapTab();
  if (!target.model) return '';
  return { findings: createFindingsTab, fixes: createFixesTab }[tab]?.() ?? h('div.stack', createTables(tab, 30));
}

function getActiveTab() {
  if (Object.hasOwn(TABS, state.get('tab'))) return state.get('tab');
  return ['view', 'part', 'gone', 'one', 'fix'].some(key => state.has(key)) ? 'map' : 'services';
}

function render() {
  const focused = document.activeElement, scrolled = document.querySelector('.scroll')?.scrollLeft;
  readState();
  const tab = getActiveTab();
  renderHeader(tab);
  getById('content').replaceChildren(createTabContent(tab));
  getById('said').textContent = outcome ? `Without ${[...losses.keys()].map(id => target.nodes.get(id).name).join(', ')}: ${describeImpact()}.` : '';
  if (scrolled) document.querySelector('.scroll')?.scrollTo(scrolled, 0);
  if (focused !== document.body) {
    const findByKey = key => document.querySelector(`[data-key="${CSS.escape(key)}"]`);
    (findByKey(focused.dataset.key) ?? findByKey('lose') ?? findByKey(`tab${tab}`)).focus({ preventScroll: true });
  }
}

addEventListener('popstate', render);
addEventListener('afterprint', render);
addEventListener('beforeprint', () => getById('content').replaceChildren(h('div.stack',
  createRiskList(Infinity), createFailureModeTable(Infinity), createServiceTable(Infinity),
  h('section.sheet', h('h2', 'Placement'), createMap('domains', getAffectedComponents())), outcome && createImpactPanel(getAffectedComponents()),
  h('section.sheet', h('h2', 'Errors and warnings'), target.findings.filter(f => f.level !== 'note').map(f => createFindingRow(f, true))),
  ['load', 'budget', 'accepted', 'coverage'].map(tab => createTables(tab, Infinity)))));

/** Resolves when the details are loaded. They are decompressed after the first view is rendered. */
const detailsLoaded = new Promise(resolve => setTimeout(resolve)).then(() => decompressJson('details')).then(all => all.forEach((details, i) => {
  Object.assign(targets[i], details);
  for (const [route, owner] of Object.entries(details.owners)) (targets[i].parts[owner].routes ??= []).push(route);
}));

render();
document.body.offsetHeight; // Forces layout, so that the timing of the first view includes it.
console.timeStamp('first view');
await detailsLoaded;
if (state.size > 0) render();
document.body.dataset.ready = true;
