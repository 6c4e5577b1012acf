// The page is rendered from the URL fragment, which stores the view, the filters and the simulated failures.

const TABS = { risks: 'Risks', map: 'Map', estimates: 'Estimates', about: 'About this scan' };

/** @type {PageData} */
const data = await new Response(new Response(decodeBase64(getById('data').textContent)).body.pipeThrough(new DecompressionStream('deflate'))).json();
data.targets.forEach(one => one.nodes = new Map([...one.parts, ...one.domains].map(node => [node.id, node])));

let state = new URLSearchParams(), isPrinting = false;

/** Changes URL parameters; null removes one. */
function changeState(changes) {
  for (const [key, value] of Object.entries({ tab: getActiveTab(), ...changes })) {
    state.delete(key);
    [value].flat().filter(one => one).forEach(one => state.append(key, one));
  }
}

/** Goes to another state of the page. Another view starts at its top, and the history keeps the position in this one. */
function navigate(changes) {
  const isNewView = (changes.tab ?? getActiveTab()) !== getActiveTab();
  history.replaceState({ top: scrollY }, '');
  changeState(changes);
  history.pushState(null, '', `#${state}`);
  keepPlace(render);
  if (isNewView) scrollTo(0, 0);
}

/** Shows the results for the text of a search box. */
function search(key, text) {
  changeState({ [key]: text });
  history.replaceState(null, '', `#${state}`);
  updateSearchRegions();
  arrangeMap();
}

/** Tells a screen reader the result of a change. */
const announce = text => getById('said').textContent = text;

const getSearchWords = key => (state.get(key) ?? '').toLowerCase().split(/\s+/).filter(word => word);

function getActiveTab() {
  const tab = state.get('tab') ?? '';
  if (Object.hasOwn(TABS, tab)) return tab;
  return ['view', 'part', 'gone', 'one', 'fix'].some(key => state.has(key)) ? 'map' : 'risks';
}

/** @returns {Target | undefined} */
const getActiveTarget = () => data.targets[Number(state.get('target'))] ?? data.targets[0];

function renderHeader(tab) {
  const isDark = (state.get('theme') ?? (matchMedia('(prefers-color-scheme: dark)').matches ? 'dark' : 'light')) === 'dark';
  document.documentElement.className = isDark ? 'dark' : 'light';
  getById('tools').replaceChildren(
    createButton('theme', isDark ? 'Light' : 'Dark', () => navigate({ theme: isDark ? 'light' : 'dark' })), createButton('print', 'Print', () => print()));
  getById('tabs').replaceChildren(...Object.entries(TABS).map(([name, label]) =>
    createButton(`tab${name}`, label, () => navigate({ tab: name, about: null }), { 'aria-current': name === tab ? 'page' : undefined })));
}

/** Creates a view that shows one deployment at a time. */
function createTargetView(createView) {
  const { targets } = data, target = getActiveTarget();
  if (!target) return h('p.sheet', 'No deployment or program was analyzed.');
  if (targets.length === 1) return createView(target);
  const options = targets.map((one, i) => [`${i}`, `Deployment ${i + 1} of ${targets.length}: ${one.name}`]);
  const select = createSelect('target', 'Deployment', options, `${targets.indexOf(target)}`, value => navigate({ target: value, part: null, gone: null, one: null, fix: null }));
  return [h('div.row', select), createView(target)];
}

const VIEWS = {
  risks: createRisksView,
  map: () => createTargetView(createMapView),
  estimates: () => createTargetView(createEstimatesView),
  about: () => data.about.map(createSection),
};

/** Completes a map that is in the document. */
function arrangeMap() {
  fitFlows(getById('content'));
  updateTabStop();
}

function render() {
  state = new URLSearchParams(location.hash.slice(1));
  const tab = getActiveTab();
  renderHeader(tab);
  announce('');
  fillElement(getById('content'), h('div.stack', VIEWS[tab]()));
  renderAnswers();
  arrangeMap();
}

history.scrollRestoration = 'manual';
addEventListener('popstate', event => {
  keepPlace(render);
  if (event.state) scrollTo(0, event.state.top);
});
addEventListener('resize', arrangeMap);
addEventListener('beforeprint', renderPaper);
addEventListener('afterprint', () => getById('paper').replaceChildren());

// The second click of a double click would hit whatever the first one has put in that place. Only instances are counted by clicks.
addEventListener('click', event => event.detail > 1 && event.target.dataset.key !== 'one' && event.stopPropagation(), { capture: true });

getById('summary').replaceChildren(h('h1', data.headline), h('p.lead', data.lead), h('p.faint.sources', data.sources));
render();
document.body.offsetHeight; // Forces layout, so that the timing of the first view includes it.
console.timeStamp('first view');
document.body.dataset.ready = true;
