// The page is a function of the address: what follows "#" holds the tab, the selection and what is gone.

const TABS = { services: 'Services', map: 'Map', findings: 'Findings', fixes: 'Fixes', domains: 'Failure domains', load: 'Load', budget: 'Downtime', accepted: 'Accepted', coverage: 'Coverage', method: 'Method' };
const STATES = [['up', 'up'], ['less', 'degraded'], ['open', 'unknown'], ['warning', 'may be down'], ['error', 'down']];

/** The states of a route after a failure, from best to worst, as in `spof fail`. */
const ROUTE_STATES = [
  ['up', 'up'], ['less', 'degraded'], ['open', 'may not restart'], ['open', 'unknown'], ['less', 'cannot restart'], ['warning', 'may be down'], ['error', 'down'],
];
const CERTAIN_STATES = ['degraded', 'cannot restart', 'down'];

async function unpack(id) {
  const text = byId(id).textContent, bytes = Uint8Array.fromBase64?.(text) ?? Uint8Array.from(atob(text), c => c.charCodeAt(0));
  return new Response(new Response(bytes).body.pipeThrough(new DecompressionStream('deflate'))).json();
}

const targets = await unpack('overview');
targets.forEach(one => one.nodes = new Map([...one.parts, ...one.domains].map(node => [node.id, node])));
let state, target, losses, fix, simulation, outcome;

function go(changes) {
  for (const [key, value] of Object.entries(changes)) {
    state.delete(key);
    [value].flat().filter(one => one).forEach(one => state.append(key, one));
  }
  history['find' in changes ? 'replaceState' : 'pushState'](null, '', `#${state}`);
  render();
}

/** `gone` names what is lost as a whole, `one` each single instance. */
const without = (key, id) => state.getAll(key).filter(other => other !== id);
const lose = id => go({ tab: 'map', part: id, gone: [...without('gone', id), id], one: without('one', id) });
const restore = id => go({ gone: without('gone', id), one: without('one', id) });
const restoreAll = () => go({ gone: null, one: null, fix: null });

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

/** What has become of a part: its tone, a word, and the round in which it fell. Nothing for one that is untouched. */
function fateOf(part) {
  const position = outcome && simulation.positions.get(part.id);
  if (!outcome || position === undefined) return undefined;
  const own = outcome.fallOf(position), lost = outcome.instances.get(position) ?? 0;
  if (outcome.overloaded.has(position)) return own.state === STOPPED ? ['error', 'overloaded', 0] : ['warning', 'may be overloaded', 0];
  if (own.state === STOPPED && own.round === 0) return lost < part.instances ? ['error', 'too few instances', 0] : ['gone', 'failed', 0];
  const worst = (part.routes ?? []).map(id => outcome.fallOf(simulation.positions.get(id) ?? -1)).reduce((a, b) => b.state > a.state ? b : a, own);
  if (worst !== own && worst.state === STOPPED) return ['error', 'routes down', worst.round];
  return worst.state > UP ? [...STATES[worst.state], worst.round] : lost > 0 ? ['up', 'hit, still up', 0] : undefined;
}

const selectable = node => ({ 'data-node': node.id, 'aria-pressed': state.get('part') === node.id, dblclick: () => lose(node.id) });
const isDomainLost = id => losses.has(id) || (target.nodes.has(id) && isDomainLost(target.nodes.get(id).parent));

function card(part, share) {
  const [tone, word] = (isDomainLost(share?.domainId) ? ['gone', 'failed'] : fateOf(part)) ?? (!outcome && part.level ? [part.level, 'SPOF'] : []);
  return button(`part ${part.id} ${share?.domainId}`, [
    icon(part.kind), h('b', breakable(part.name)), h('small', part.what, share?.instances < part.instances && `, ${share.instances} here`), tone && mark(tone, word),
  ], () => go({ part: part.id }), { ...selectable(part), class: `card ${tone ?? ''} ${outcome && tone ? 'hit' : ''}` });
}

const heading = domain => button(`part ${domain.id}`, [h('small', domain.kind), h('b', breakable(domain.name)), isDomainLost(domain.id) ? mark('gone', 'failed') : !outcome && domain.level && mark(domain.level, 'SPOF')],
  () => go({ part: domain.id }), { ...selectable(domain), class: 'title' });

function mapOf(view, fallen) {
  const wanted = (state.get('find') ?? '').toLowerCase(), selected = target.nodes.get(state.get('part'));
  const urgent = target.urgentParts ??= ['error', 'warning', undefined].flatMap(level => target.parts.filter(part => part.level === level));
  if (view === 'domains' || wanted) {
    const isWanted = part => part.name.toLowerCase().includes(wanted), first = target.parts.length > MOST_IN_DOMAINS ? [...fallen.keys()].filter(isWanted) : [];
    return domainMap(target, placesOf(target, first), wanted ? placesOf(target, urgent.filter(isWanted)) : target.places ??= placesOf(target, urgent), card, heading);
  }
  connect(target);
  const isDown = part => ['gone', 'error'].includes(fallen.get(part)?.[0]);
  return flowMap(target, selected?.needs ? selected : urgent[0], card,
    edge => isDown(edge.from) && isDown(edge.to) && edge.strength === 'hard' ? 'broken' : [edge.from, edge.to].includes(selected) ? 'chosen' : '');
}

/** Returns the position in ROUTE_STATES of a route after the simulated failure. */
function stateOfRoute(route) {
  const wordOf = ([read, write, start]) => {
    const now = Math.max(read, write);
    if (now >= MAY_STOP) return STATES[now][1];
    if (start === STOPPED) return 'cannot restart';
    return start === MAY_STOP && now < NOT_KNOWN ? 'may not restart' : STATES[now][1];
  };
  return Math.max(...route.components.map(outcome.statesOf).map(wordOf).map(word => ROUTE_STATES.findIndex(state => state[1] === word)));
}

/** Returns each service with the states of its routes, the worst first. */
const serviceStates = () => outcome.services ??= target.routes
  .map((routes, i) => ({ name: target.serviceNames[i], routes: routes.map(route => ({ name: route.name, state: stateOfRoute(route) })) }))
  .map(service => ({ ...service, state: Math.max(...new Set(service.routes.map(route => route.state))) }))
  .sort((a, b) => b.state - a.state);

function verdict() {
  const services = serviceStates();
  const certain = services.filter(service => service.routes.some(route => CERTAIN_STATES.includes(ROUTE_STATES[route.state][1]))).length;
  const possible = services.filter(service => service.state > UP).length - certain;
  const all = `of ${services.length} service${services.length === 1 ? '' : 's'}`;
  if (!certain) return possible ? `${possible} ${all} may be affected` : 'no service is affected';
  return `${certain} ${all} ${certain === 1 ? 'is' : 'are'} affected${possible ? `, and ${possible} more may be` : ''}`;
}

function serviceState({ name, routes, state }) {
  const worst = routes.filter(route => route.state === state).length;
  const share = state > UP && worst < routes.length && h('small', ' in part');
  return h('details', h('summary', h('span', breakable(name), share), mark(...ROUTE_STATES[state])),
    pagedList('ul.entries', routes.toSorted((a, b) => b.state - a.state), route => h('li', h('span', breakable(route.name)), mark(...ROUTE_STATES[route.state])), 8));
}

function impact(fallen) {
  if (!outcome) return undefined;
  const waves = [...Map.groupBy([...fallen].filter(([, [tone]]) => tone === 'gone' || tone === 'error'), ([, fate]) => fate[2]).values()];
  const names = wave => wave.slice(0, 4).map(([part]) => part.name).join(', ') + (wave.length > 4 ? ` and ${wave.length - 4} more` : '');
  return h('section.sheet', h('h2.sentence', verdict()), pagedList('div.states', serviceStates(), serviceState, 10),
    waves.length > 1 && [h('h3', 'Order of failures'), pagedList('ol.wave', waves, wave => h('li', names(wave)), 5)]);
}

/** A row of the table of services. Its routes are drawn when it is first opened. */
function serviceRow(service) {
  const routes = h('div'), position = target.services.indexOf(service);
  const route = one => h('li', h('span.route', breakable(one.name)), h('span', (one.dependencies.length ? one.dependencies : ['no remote dependencies']).map(line => h('p', line))));
  const toggle = async () => {
    await detailsLoaded;
    if (!routes.hasChildNodes()) routes.append(...pagedList('ul.routes', target.routes[position], route, 25));
  };
  return h('details', { toggle },
    h('summary', h('b', mark(service.tone, h('span.unseen', { error: 'at risk', up: 'redundant', open: 'unknown' }[service.tone])), h('span', breakable(service.name))),
      h('small', service.size), h('span', service.summary.map((clause, i) => h(i ? 'span.clause.faint' : 'span.clause', clause)))),
    routes);
}

const serviceTable = size => h('section.sheet', h('h2', 'Services'), h('p.faint', 'The dependencies of each service that are not known to be redundant. Open a service to see its routes.'),
  target.services.length ? pagedList('div.services', target.services, serviceRow, size) : h('p', 'No service was found.'),
  target.serviceCount > target.services.length && h('p.faint', `These are the first ${target.services.length} of ${target.serviceCount}. "spof routes" lists all of them.`));

const urgentRow = finding => h('li',
  h('div.bar', h('b', breakable(finding.name)), mark(finding.level, finding.level)), h('p', finding.impact), h('p.faint', finding.action),
  h('div.row.controls', target.nodes.has(finding.node) && button(undefined, 'Simulate failure', () => lose(finding.node), { class: 'link' }),
    button(undefined, 'Show the evidence', () => go({ tab: 'findings', about: finding.node }), { class: 'link' })));

const servicesTab = () => h(target.urgent.length ? 'div.overview' : 'div', serviceTable(20),
  target.urgent.length > 0 && h('section.sheet', h('h2', 'Errors and warnings, the most urgent first'), pagedList('ol.urgent', target.urgent, urgentRow, 8)));

const fixTitle = one => `${target.nodes.get(one.node)?.name ?? one.id}: ${one.text}`;
const fixSwitch = (one, label) => button(`fix ${one.id}`, label, () => go(one === fix ? { fix: null } : { tab: 'map', fix: one.id, part: one.node, ...losses.size ? {} : { gone: one.node } }),
  { role: 'switch', 'aria-checked': one === fix });

function selection() {
  const node = target.nodes.get(state.get('part'));
  if (!node) return h('section.sheet.hint', h('h2', 'What is down if this fails?'), h('p.faint', 'Select a component, host or zone on the map, and simulate its failure.'));
  connect(target);
  const lost = losses.get(node.id), fixes = (target.fixes ?? []).filter(one => one.node === node.id && one.model);
  const links = (title, edges, end) => edges?.length > 0 && [h('h3', title), pagedList('div.row', edges, edge => button(undefined, edge[end].name, () => go({ part: edge[end].id }), { class: 'link' }), 6)];
  return h('section.sheet.selection', h('h2', breakable(node.name)), h('p.faint', node.what ?? node.kind, node.whose && ` · ${node.whose}`), outcome && h('p.verdict', verdict()),
    h('div.row.actions',
      button('lose', lost === 0 ? 'Restore' : 'Simulate failure', () => (lost === 0 ? restore : lose)(node.id), { class: lost === 0 ? undefined : 'primary' }),
      lost !== 0 && node.instances > (lost ?? 0) + 1 && button('one', 'Fail one instance', () => go({ one: [...state.getAll('one'), node.id] }))),
    fixes.length > 0 && [h('h3', 'Try a fix'), fixes.map(one => fixSwitch(one, one.text))],
    !outcome && [links('Dependencies', node.needs, 'to'), links('Callers', node.users, 'from')],
    target.findings?.some(f => f.node === node.id) && button('why', 'Show the evidence', () => go({ tab: 'findings', about: node.id }), { class: 'link why' }));
}

function fallenParts() {
  const partOf = id => target.nodes.get(id) ?? target.parts[target.owners[id]];
  const touched = new Set(outcome ? [...outcome.touched()].map(position => partOf(simulation.model.components[position])) : []);
  return new Map([...touched].filter(part => part).map(part => [part, fateOf(part)]).filter(([, fate]) => fate).sort((a, b) => a[1][2] - b[1][2]));
}

const search = h('input', { type: 'search', placeholder: 'Find a component', 'aria-label': 'Find a component', 'data-key': 'find', input: () => go({ find: search.value }) });

function mapTab() {
  const view = state.get('view') ?? (innerWidth > 900 && fitsFlow(target) ? 'flow' : 'domains'), fallen = fallenParts();
  search.value = state.get('find') ?? '';
  return h('div.split',
    h('section.sheet.map', { 'aria-label': 'Map', keydown: onMapKey },
      h('div.bar', h('div.choice', Object.entries({ flow: 'Dependencies', domains: 'Placement' }).map(([name, label]) => button(name, label, () => go({ view: name, find: null }), { 'aria-pressed': view === name }))), search),
      mapOf(view, fallen),
      (losses.size > 0 || fix) && h('div.row.strip', [...losses].map(([id, count]) => button(undefined, `Restore ${count ? `${count} of ` : ''}${target.nodes.get(id).name}`, () => restore(id))),
        fix && button(undefined, `Undo the fix of ${target.nodes.get(fix.node)?.name ?? fix.id}`, () => go({ fix: null })), button('reset', 'Reset all', restoreAll, { class: 'link' })),
      h('p.keys', 'On the map: arrows move, ', h('kbd', 'x'), ' simulates a failure, ', h('kbd', 'r'), ' restores. The URL stores the current view.')),
    h('div.stack.side', selection(), impact(fallen)));
}

function onMapKey(event) {
  const id = event.target.dataset.node, all = [...event.currentTarget.querySelectorAll('[data-node]')];
  const move = by => () => all[all.indexOf(event.target) + by]?.focus();
  const action = { x: () => lose(id), r: () => restore(id), R: restoreAll, '/': () => search.focus(), ArrowDown: move(1), ArrowRight: move(1), ArrowUp: move(-1), ArrowLeft: move(-1) }[event.key];
  if (id && action && !event.ctrlKey && !event.metaKey && !event.altKey) {
    event.preventDefault();
    action();
  }
}

const findingRow = (finding, isOpen) => h('details', { open: isOpen ? '' : undefined },
  h('summary', mark(finding.level, finding.level), h('b', breakable(finding.name)), h('span', finding.state && h('em', finding.state), finding.message)),
  h('div.evidence',
    h('ol.chain', finding.chain.map(hop => h(hop.isInferred ? 'li.inferred' : 'li', h('small', `${hop.layer} · ${hop.at}${hop.isInferred ? ' · inferred' : ''}${hop.whose ? ` · ${hop.whose}` : ''}`), h('code', hop.text)))),
    h('div', finding.services.length > 0 && [h('h3', finding.impactLabel), h('ul.plain', finding.services.map(service => h('li', breakable(service))))],
      h('h3', 'Fix'), h('p', finding.fix), h('h3', `Severity of ${finding.rule}`), h('p.faint', finding.basis),
      h('h3', 'To accept it'), h('code', finding.accept),
      target.nodes.has(finding.node) && h('div.row.actions.controls', button(undefined, 'Simulate failure', () => lose(finding.node), { class: 'primary' })))));

function findingsTab() {
  const about = state.get('about'), findings = target.findings.filter(f => !about || f.node === about);
  return h('section.sheet', h('h2', about ? `Findings about ${findings[0]?.name ?? 'this component'}` : 'Findings, the most urgent first'),
    target.findingCount > target.findings.length && h('p.faint', `The page holds the first ${target.findings.length} of ${target.findingCount}; the JSON result has all of them.`),
    findings.length ? pagedList('div', findings, f => findingRow(f, f === findings[0]), 30) : h('p', 'Nothing to list.'));
}

const fixesTab = () => h('section.sheet', h('h2', 'Fixes, the most urgent first'), h('p.faint', 'Each fix was checked against the model. Turn one on to simulate the same failure with it. Costs are relative, as in "spof advise".'),
  target.fixes.length ? pagedList('ol.fixes', target.fixes, one => h('li', one.model ? fixSwitch(one, fixTitle(one)) : h('b', fixTitle(one)), h('p', one.effect), h('p.faint', one.caution)), 30) : h('p', 'No fix was simulated. Each finding describes its own fix.'));

const tablesOf = (tab, size) => target.tables[tab].map(one => table(one, size));

function renderHeader(tab) {
  const isDark = (state.get('theme') ?? (matchMedia('(prefers-color-scheme: dark)').matches ? 'dark' : 'light')) === 'dark';
  const shown = `${targets.indexOf(target)} ${tab} ${isDark}`;
  if (byId('tabs').dataset.shown === shown) return;
  byId('tabs').dataset.shown = shown;
  const link = (name, key, children, attributes) => button(key + name, children, () => go({ tab: name, about: null }), attributes);
  document.documentElement.className = isDark ? 'dark' : 'light';
  byId('tools').replaceChildren(
    targets.length < 2 ? '' : h('select', { 'aria-label': 'Deployment', 'data-key': 'target', change: event => go({ target: event.target.value, part: null, gone: null, one: null, fix: null, about: null }) },
      targets.map((one, i) => h('option', { value: i, selected: one === target ? '' : undefined }, `${one.name} (${i + 1} of ${targets.length})`))),
    button('theme', isDark ? 'Light' : 'Dark', () => go({ theme: isDark ? 'light' : 'dark' })), button('print', 'Print', () => print()));
  byId('summary').replaceChildren(h('div', h('h1', target.headline), h('p.lead', target.lead)),
    h('div.figures', target.figures.map(figure => link(figure.tab, 'figure', [h('b', figure.value), h('small', figure.label)]))));
  byId('tabs').replaceChildren(...Object.entries(TABS).map(([name, label]) => link(name, 'tab', label, { 'aria-current': name === tab ? 'page' : undefined })));
}

function contentOf(tab) {
  if (tab === 'services') return servicesTab();
  if (tab === 'map') return mapTab();
  if (!target.model) return '';
  return { findings: findingsTab, fixes: fixesTab }[tab]?.() ?? h('div.stack', tablesOf(tab, 30));
}

function render() {
  const focused = document.activeElement, scrolled = document.querySelector('.scroll')?.scrollLeft;
  readState();
  const tab = Object.hasOwn(TABS, state.get('tab')) ? state.get('tab') : ['view', 'part', 'gone', 'one', 'fix'].some(key => state.has(key)) ? 'map' : 'services';
  renderHeader(tab);
  byId('content').replaceChildren(contentOf(tab));
  byId('said').textContent = outcome ? `Without ${[...losses.keys()].map(id => target.nodes.get(id).name).join(', ')}: ${verdict()}.` : '';
  if (scrolled) document.querySelector('.scroll')?.scrollTo(scrolled, 0);
  if (focused !== document.body) {
    const keyed = key => document.querySelector(`[data-key="${CSS.escape(key)}"]`);
    (keyed(focused.dataset.key) ?? keyed('lose') ?? keyed(`tab${tab}`)).focus({ preventScroll: true });
  }
}

addEventListener('popstate', render);
addEventListener('afterprint', render);
addEventListener('beforeprint', () => byId('content').replaceChildren(h('div.stack',
  serviceTable(Infinity),
  h('section.sheet', h('h2', 'Placement'), mapOf('domains', fallenParts())), outcome && impact(fallenParts()),
  h('section.sheet', h('h2', 'Errors and warnings'), target.findings.filter(f => f.level !== 'note').map(f => findingRow(f, true))),
  ['load', 'budget', 'accepted', 'coverage'].map(tab => tablesOf(tab, Infinity)))));

/** The details are unpacked after the first view is drawn. */
const detailsLoaded = new Promise(resolve => setTimeout(resolve)).then(() => unpack('details')).then(all => all.forEach((details, i) => {
  Object.assign(targets[i], details);
  for (const [route, owner] of Object.entries(details.owners)) (targets[i].parts[owner].routes ??= []).push(route);
}));

render();
document.body.offsetHeight; // The layout belongs to the first view.
console.timeStamp('first view');
await detailsLoaded;
if (state.size > 0) render();
document.body.dataset.ready = true;
