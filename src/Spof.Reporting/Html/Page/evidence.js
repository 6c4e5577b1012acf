// @ts-check
// Draws a finding in full, and the list of all findings about one component.

/**
 * @param {Target | undefined} target
 * @param {string} id The ID of a component or a domain.
 * @returns {Finding[]}
 */
const getFindingsAbout = (target, id) => [...data.risks.items.flatMap(risk => risk.findings), ...data.risks.unlisted]
  .filter(finding => finding.nodes.includes(id) && (data.targets[finding.target] ?? target) === target);

/** @param {Finding} finding */
const canSimulate = finding => data.targets[finding.target]?.nodes.has(finding.node);

/**
 * @param {Finding} finding
 * @param {boolean} isBrief True to show only the name of what fails.
 * @returns {HTMLElement}
 */
function createSimulateButton(finding, isBrief = false) {
  const simulateFinding = () => showFailure(data.targets[finding.target], [finding.node], { isOneInstance: finding.isAboutOneInstance });
  const label = `Simulate failure of ${finding.name}`;
  return createButton(undefined, isBrief ? finding.name : label, simulateFinding, { class: 'link', 'aria-label': label });
}

/**
 * @param {Edit} edit
 * @returns {Content}
 */
function createEdit({ text, patch }) {
  const diff = patch && new TextDecoder('utf-8', { ignoreBOM: true }).decode(decodeBase64(patch));
  return [
    h('h3', 'Edit'), h('p', text),
    diff ? createCopyBox(diff, 'Copy the diff for git apply') : h('p.faint', 'The diff is left out, because a line of it may hold a secret. "spof fix --write" makes the edit.'),
  ];
}

/**
 * @param {string} command
 * @returns {Content}
 */
const createFixCommand = command => [
  h('h3', 'Edit'),
  h('p.faint', 'This command shows the edit, or why there is none. A report has no diffs with "--from", and those of C# only with "--fixes all".'),
  createCopyBox(command, 'Copy the command'),
];

/**
 * @param {Evidence} step
 * @returns {HTMLElement}
 */
const createEvidenceRow = step => h(step.isInferred ? 'li.inferred' : 'li',
  h('small', keepWordsWhole([step.layer, step.at, step.isInferred && 'inferred', step.whose].filter(Boolean).join(' · '))), h('code', step.text));

/**
 * @param {Finding} finding
 * @returns {HTMLElement}
 */
const createFinding = finding => h('div.finding',
  h('p', createBadge(finding.level, finding.level), ' ', h('b', keepWordsWhole(finding.name)), ' ', h('small', `${finding.rule} ${finding.title}`)),
  h('p.message', keepWordsWhole(finding.message)),
  h('div.evidence',
    h('ol.chain', finding.chain.map(createEvidenceRow)),
    h('div',
      finding.impacts.length > 0 && [h('h3', finding.impactLabel), createPagedList('ul.plain', finding.impacts, createListItem, DETAILS_SHOWN)],
      h('h3', 'Fix'), h('p.advice', finding.fix),
      finding.edit ? createEdit(finding.edit) : finding.fixCommand && createFixCommand(finding.fixCommand),
      finding.basis && [h('h3', `Why it is ${finding.level === 'error' ? 'an' : 'a'} ${finding.level}`), h('p.faint', finding.basis)],
      h('h3', 'To accept it'), createCopyBox(finding.accept, 'Copy the command'))));

/**
 * @param {string} id The ID of a component or a domain of the selected deployment.
 * @returns {HTMLElement}
 */
function createEvidenceView(id) {
  const target = getActiveTarget(), findings = getFindingsAbout(target, id);
  const title = `${formatCount(findings.length, 'finding')} about ${target?.nodes.get(id)?.name ?? id}`;
  announce(title);
  return h('section.sheet.about',
    h('div.bar', h('h2', title), createButton('clear', 'Show all risks', () => navigate({ about: null }), { class: 'link' })),
    createPagedList('div.blocks', findings, createFinding, DETAILS_SHOWN, `about ${id}`));
}
