import {hexDump, toText, type Bytes} from './bytes';

export type Format = 'JSON' | 'Text' | 'Hex';

const JSON_TOKEN = /"[^"\\]*(?:\\.[^"\\]*)*"|\{\s*\}|\[\s*\]|[{}[\],:]|[^\s{}[\],:"]+/g;
const INDENTS_MAX = 40;

/** The formats in which a value can be shown, the most readable one first. */
export function formatsOf(value: Bytes): [Format, ...Format[]] {
  const text = toText(value);
  if (text === undefined) {
    return ['Hex'];
  }
  return isStructured(text) ? ['JSON', 'Text', 'Hex'] : ['Text', 'Hex'];
}

export function display(value: Bytes, format: Format): string {
  if (format === 'Hex') {
    return hexDump(value);
  }
  const text = toText(value) ?? '';
  return format === 'JSON' ? indent(text) : text;
}

/** Both values in the most readable format that shows their difference. */
export function displayBoth(before: Bytes, after: Bytes): [string, string] {
  const other = formatsOf(after);
  for (const format of formatsOf(before).filter(each => other.includes(each))) {
    const texts: [string, string] = [display(before, format), display(after, format)];
    if (texts[0] !== texts[1] || before === after) {
      return texts;
    }
  }
  return [hexDump(before), hexDump(after)];
}

function isStructured(text: string): boolean {
  try {
    return /^\s*[{[]/.test(text) && typeof JSON.parse(text) === 'object';
  } catch {
    return false;
  }
}

/** Changes only white space. Parsing and printing would round large numbers and reorder numeric names. */
function indent(json: string): string {
  let depth = 0;
  const newLine = (): string => `\n${'  '.repeat(Math.min(depth, INDENTS_MAX))}`;
  return (json.match(JSON_TOKEN) ?? []).map(token => {
    if (token === '{' || token === '[') {
      depth++;
      return token + newLine();
    }
    if (token === '}' || token === ']') {
      depth--;
      return newLine() + token;
    }
    return token === ',' ? token + newLine() : token === ':' ? ': ' : token;
  }).join('');
}
