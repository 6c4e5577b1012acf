// @ts-check
// Lets the reader answer questions, and joins all chosen answers into one text for spof.yml.

/** @type {Map<Question, Answer[]>} */
const chosenAnswers = new Map();

/** @returns {string} The answers as YAML, with each key once. */
function formatAnswers() {
  const settings = [...chosenAnswers.values()].flat().flatMap(answer => answer.settings);
  const sections = [...Map.groupBy(settings, setting => setting.section)];
  return sections.flatMap(([key, same]) => [`${key}:\n`, ...new Set(same.map(setting => `  - ${setting.entry}\n`))]).join('');
}

function renderAnswers() {
  const text = formatAnswers(), box = getById('answers');
  box.hidden = !text || !['risks', 'about'].includes(getActiveTab());
  fillElement(box, !box.hidden && [
    h('h2', 'Your answers'),
    h('p.faint', 'Add them to spof.yml, and scan again. If the file already has one of these keys, add the entries to its list.'),
    createCopyBox(text, 'Copy the answers'),
  ]);
}

/**
 * @param {Question} question
 * @param {Answer[]} answers
 */
function chooseAnswers(question, answers) {
  chosenAnswers.set(question, answers);
  renderAnswers();
}

/**
 * Creates a check box for each answer. The default answer excludes the others.
 * @param {Question} question
 * @returns {HTMLElement}
 */
function createCheckBoxes(question) {
  const boxes = question.answers.map(answer => {
    const toggle = () => {
      boxes.filter(other => other.answer.isDefault !== answer.isDefault).forEach(other => other.input.checked = false);
      chooseAnswers(question, boxes.filter(box => box.input.checked).map(box => box.answer));
    };
    const checked = chosenAnswers.get(question)?.includes(answer) ? '' : undefined;
    return { answer, input: /** @type {HTMLInputElement} */ (h('input', { type: 'checkbox', checked, change: toggle })) };
  });
  return h('div.answer', { role: 'group', 'aria-label': question.text }, boxes.map(box => h('label', box.input, ' ', box.answer.text)));
}

/**
 * @param {Question} question
 * @returns {HTMLElement}
 */
function createAnswerControl(question) {
  if (question.allowsSeveral) return createCheckBoxes(question);
  const options = [['', 'Choose an answer'], ...question.answers.map((answer, i) => [`${i}`, answer.text])];
  const chosen = question.answers.findIndex(answer => chosenAnswers.get(question)?.includes(answer));
  const choose = (/** @type {string} */ value) => chooseAnswers(question, value ? [question.answers[Number(value)]] : []);
  return h('div.answer', createSelect(`answer ${question.text}`, question.text, options, `${chosen}`, choose));
}
