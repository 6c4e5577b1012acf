// The page is rendered from the URL fragment, which stores the view, the filters and the simulated failures.

const TABS = { risks: 'Risks', map: 'Map', estimates: 'Estimates', about: 'About this scan' };

/** @type {PageData} */
const data = await new Response(new Response(decodeBase64(getById('data').textContent)).body.pipeThrough(new DecompressionStream('deflate'))).json();
data.targets.forEach(one => one.nodes = new Map([...one.parts, ...one.domains].map(node => [node.id, node])));

let state = new URLSearchParams(), isPrinting = false;

/** Changes URL parameters; null removes one. A change that names a tab also scrolls to the top of that view. */
function navigate(changes) {
  for (const [key, value] of Object.entries(changes)) {
    state.delete(key);
    [value].flat().filter(one => one).forEach(one => state.append(key, one));
  }
  const isTyping = Object.keys(changes).every(key => key === 'find' || key === 'search');
  history[isTyping ? 'replaceState' : 'pushState'](null, '', `#${state}`);
  render();
  if ('tab' in changes) scrollTo(0, 0);
}

/** Tells a screen reader the result of a change. */
const announce = text => getById('said').textContent = text;

const getSearchWords = key => (state.get(key) ?? '').toLowerCase().split(/\s+/).filter(word => word);

function getActiveTab() {
  if (Object.hasOwn(TABS, state.get('tab'))) return state.get('tab');
  return ['view', 'part', 'gone', 'one', 'fix'].some(key => state.has(key)) ? 'map' : 'risks';
}

function renderHeader(tab) {
  const isDark = (state.get('theme') ?? (matchMedia('(prefers-color-scheme: dark)').matches ? 'dark' : 'light')) === 'dark';
  document.documentElement.className = isDark ? 'dark' : 'light';
  getById('tools').replaceChildren(
    createButton('theme', isDark ? 'Light' : 'Dark', () => navigate({ theme: isDark ? 'light' : 'dark' })), createButton('print', 'Print', () => print()));
  getById('tabs').replaceChildren(...Object.entries(TABS).map(([name, label]) =>
    createButton(`tab${name}`, label, () => navigate({ tab: name, about: null }), { 'aria-current': name === tab ? 'page' : undefined })));
}

/** Creates a view that shows one deployment at a time. A printed page has all of them. */
function createTargetView(createView) {
  const { targets } = data, target = targets[Number(state.get('target'))] ?? targets[0];
  if (!target) return h('p.sheet', 'No deployment or program was analyzed.');
  if (targets.length === 1) return createView(target);
  if (isPrinting) return targets.map(one => [h('h2', one.name), createView(one)]);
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

function render() {
  const focused = document.activeElement, scrolled = document.querySelector('.scroll')?.scrollLeft;
  state = new URLSearchParams(location.hash.slice(1));
  const tab = getActiveTab();
  renderHeader(tab);
  announce('');
  getById('content').replaceChildren(h('div.stack', isPrinting ? Object.entries(VIEWS).map(([name, create]) => [h('h2.view', TABS[name]), create()]) : VIEWS[tab]()));
  if (scrolled) document.querySelector('.scroll')?.scrollTo(scrolled, 0);
  if (focused !== document.body) {
    const findByKey = key => document.querySelector(`[data-key="${CSS.escape(key)}"]`);
    (findByKey(focused.dataset.key) ?? findByKey('lose') ?? findByKey(`tab${tab}`)).focus({ preventScroll: true });
  }
}

addEventListener('popstate', render);
for (const event of ['beforeprint', 'afterprint']) {
  addEventListener(event, () => {
    isPrinting = event === 'beforeprint';
    render();
  });
}

// The second click of a double click would hit whatever the first one has put in that place. Only instances are counted by clicks.
addEventListener('click', event => event.detail > 1 && event.target.dataset.key !== 'one' && event.stopPropagation(), { capture: true });

getById('summary').replaceChildren(h('h1', data.headline), h('p.lead', data.lead));
render();
document.body.offsetHeight; // Forces layout, so that the timing of the first view includes it.
console.timeStamp('first view');
document.body.dataset.ready = true;
