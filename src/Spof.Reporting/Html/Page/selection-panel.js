// @ts-check
// The panel about the selected component or domain, with the buttons that fail it.

const closePanel = () => navigate({ part: null });

/**
 * @param {Scene} scene
 * @param {Fix} fix
 * @returns {HTMLElement}
 */
function createFixSwitch(scene, fix) {
  const toggle = () => {
    if (fix === scene.fix) navigate({ fix: null });
    else if (scene.losses.has(fix.node)) navigate({ fix: fix.id });
    else navigate({ fix: fix.id, gone: [...state.getAll('gone'), fix.node] });
  };
  return createButton(`fix ${fix.id}`, fix.text, toggle, { role: 'switch', 'aria-checked': fix === scene.fix });
}

/**
 * @param {Scene} scene
 * @param {MapNode} node
 * @returns {HTMLElement}
 */
function createFailureButtons({ target, losses }, node) {
  const lost = losses.get(node.id), hasOthers = [...losses.keys()].some(id => id !== node.id);
  if (lost === 0) return h('div.row.actions', createButton('lose', 'Restore', () => restore(node.id)));
  const failAlone = () => replaceFailures(target, [node.id]);
  return h('div.row.actions',
    hasOthers
      ? [createButton('lose', 'Add to the failures', () => addFailure(node.id), { class: 'primary' }), createButton('replace', 'Replace the failures', failAlone)]
      : createButton('lose', 'Simulate failure', failAlone, { class: 'primary' }),
    (node.instances ?? 0) > (lost ?? 0) + 1 && createButton('one', 'Fail one instance', () => navigate({ one: [...state.getAll('one'), node.id] })));
}

/**
 * @param {string} title
 * @param {Part[]} parts
 * @returns {Content}
 */
function createNodeLinks(title, parts = []) {
  const createLink = (/** @type {Part} */ part) => createButton(undefined, part.name, () => selectNode(part.id), { class: 'link' });
  return parts.length > 0 && [h('h3', title), createPagedList('div.row', parts, createLink, 6)];
}

/**
 * @param {string[]} lines
 * @param {unknown} key See `appendPaged`.
 * @returns {Content}
 */
const createLines = (lines, key = lines) => createPagedList('ul.plain.faint.lines', lines, createListItem, 3, key);

/**
 * Creates lines that are closed at first, so that the result of a simulation stays in view below them.
 * @param {string} title
 * @param {string[]} lines
 * @returns {Content}
 */
const createClosedLines = (title, lines = []) => lines.length > 0 && createDisclosure(title, title, () => createLines(lines));

/**
 * @param {Scene} scene
 * @returns {HTMLElement}
 */
function createSelectionPanel(scene) {
  const { target, impact } = scene, node = target.nodes.get(state.get('part') ?? '');
  if (!node) return h('section.sheet.hint', h('h2', 'What is down if this fails?'), h('p.faint', 'Select a component, host or zone on the map, and simulate its failure.'));
  const fixes = target.fixes.filter(fix => fix.node === node.id && fix.model), callers = target.callers[node.id];
  return h('section.sheet.selection',
    h('div.bar.heading', h('h2', keepWordsWhole(node.name)), createButton('close', 'Close', closePanel, { class: 'link' })),
    h('p.faint', describeNode(scene, node), node.whose && ` · ${node.whose}`),
    impact && h('p.verdict', describeImpact(scene, impact)),
    createFailureButtons(scene, node),
    fixes.length > 0 && [h('h3', 'Try a fix'), fixes.map(fix => createFixSwitch(scene, fix))],
    !impact && [createNodeLinks('Dependencies', node.needs?.map(edge => edge.to)), createNodeLinks('Callers', node.users?.map(edge => edge.from))],
    createClosedLines('What is unknown', node.unknowns),
    createClosedLines('If it hangs', callers?.waits),
    createClosedLines('After a failover', callers?.recoveries),
    getFindingsAbout(target, node.id).length > 0 && createButton('why', 'Show the evidence', () => navigate({ tab: 'risks', about: node.id }), { class: 'link why' }));
}
