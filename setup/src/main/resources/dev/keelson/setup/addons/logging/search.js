// Turns the form, whose values are in the page's URL, into an InfluxQL query, and shows the lines that it finds.
'use strict';

const LIMIT = 500;
const form = document.forms[0];
const message = /** @type {HTMLElement} */ (document.querySelector('[role=status]'));
const given = new URLSearchParams(location.search);

/** @param {string} name */
function field(name) {
  return /** @type {HTMLInputElement} */ (form.elements.namedItem(name));
}

/**
 * A regular expression for exactly this text, without characters that would end it in InfluxQL.
 * @param {string} text
 */
function literal(text) {
  return text.replace(/[^\w]/gu, character => `\\x{${character.codePointAt(0)?.toString(16)}}`);
}

function query() {
  const conditions = [`time > now() - ${field('period').value || '1h'}`];
  const patterns = {namespace: '^%$', pod: '^%', container: '^%$', text: '(?i)%'};
  for (const [name, pattern] of Object.entries(patterns)) {
    const value = name === 'text' ? field(name).value : field(name).value.trim();
    if (value) {
      conditions.push(`"${name}" =~ /${pattern.replace('%', literal(value))}/`);
    }
  }
  const before = given.get('before') ?? '';
  if (/^[\d:.TZ-]+$/.test(before)) {
    conditions.push(`time < '${before}'`);
  }
  return `SELECT node, namespace, pod, container, text FROM lines WHERE ${conditions.join(' AND ')}`
    + ` ORDER BY time DESC LIMIT ${LIMIT}`;
}

/** @returns {Promise<string[][]>} */
async function search() {
  const response = await fetch(`query?${new URLSearchParams({q: query()})}`);
  if (!response.headers.get('Content-Type')?.includes('json')) {
    throw new Error(`the store responded with status ${response.status}`);
  }
  const body = await response.json();
  const error = body.error ?? body.results[0].error;
  if (error) {
    throw new Error(error);
  }
  return body.results[0].series?.[0].values ?? [];
}

/** @param {string[][]} lines */
function show(lines) {
  const table = document.getElementsByTagName('tbody')[0];
  for (const [time, ...values] of lines) {
    const row = table.insertRow();
    for (const value of [new Date(time).toLocaleString(), ...values]) {
      row.insertCell().textContent = value;
    }
  }
  message.textContent = lines.length === 0 ? 'No line matches.' : `Lines: ${lines.length}, newest first.`;
  if (lines.length === LIMIT) {
    const older = /** @type {HTMLAnchorElement} */ (document.getElementById('older'));
    given.set('before', lines[LIMIT - 1][0]);
    older.href = `?${given}`;
    older.hidden = false;
  }
}

for (const name of ['namespace', 'pod', 'container', 'text', 'period']) {
  field(name).value = given.get(name) ?? field(name).value;
}
search().then(show, error => {
  message.textContent = `The search failed: ${error.message}`;
});
