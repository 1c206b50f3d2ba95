import {diffArrays} from 'diff';

export interface Line {
  type: 'same' | 'added' | 'removed';
  text: string;
  /** The line's numbers in the old and the new text. */
  before?: number;
  after?: number;
  /** The text in pieces, if only some of its words have changed. */
  words?: {text: string; changed: boolean}[];
}

export interface Comparison {
  lines: Line[];
  /** True if the time ran out, and everything between the first and the last difference counts as replaced. */
  isCoarse: boolean;
}

type Run = [Line['type'], string[]];

/** Each of the two comparisons, of lines and of words, stops after this time. */
const MILLISECONDS = 200;
const LONGEST_MARKED_LINE = 2000;

export function compare(before: string, after: string): Comparison {
  const {runs, isCoarse} = runsOf(split(before), split(after));
  const deadline = performance.now() + MILLISECONDS;
  let [oldNumber, newNumber] = [0, 0];
  const numbered = runs.map(([type, texts]) => texts.map((text): Line => ({
    type, text, before: type === 'added' ? undefined : ++oldNumber, after: type === 'removed' ? undefined : ++newNumber,
  })));
  numbered.forEach((run, index) => run.forEach((line, offset) => {
    const next = numbered[index + 1]?.[offset];
    if (line.type === 'removed' && next?.type === 'added' && !isCoarse) {
      markWords(line, next, deadline - performance.now());
    }
  }));
  return {lines: numbered.flat(), isCoarse};
}

/** The last line has no line feed, so a text that ends with one differs from a text that does not. */
function split(text: string): string[] {
  return text.match(/[^\n]*\n|[^\n]+/g) ?? [];
}

function runsOf(before: string[], after: string[]): {runs: Run[]; isCoarse: boolean} {
  const changes = diffArrays(before, after, {timeout: MILLISECONDS});
  if (changes) {
    const runs = changes.map(({added, removed, value}): Run => [added ? 'added' : removed ? 'removed' : 'same', value]);
    return {runs, isCoarse: false};
  }
  const shorter = Math.min(before.length, after.length);
  let [start, end] = [0, 0];
  while (start < shorter && before[start] === after[start]) {
    start++;
  }
  while (end < shorter - start && before.at(-1 - end) === after.at(-1 - end)) {
    end++;
  }
  return {isCoarse: true, runs: [
    ['same', before.slice(0, start)],
    ['removed', before.slice(start, before.length - end)],
    ['added', after.slice(start, after.length - end)],
    ['same', after.slice(after.length - end)],
  ]};
}

function markWords(removed: Line, added: Line, timeout: number): void {
  if (timeout <= 0 || Math.max(removed.text.length, added.text.length) > LONGEST_MARKED_LINE) {
    return;
  }
  const words = ({text}: Line): string[] => text.match(/[\p{L}\p{N}]+| +|[^]/gu) ?? [];
  const pieces = (diffArrays(words(removed), words(added), {timeout}) ?? [])
    .map(piece => ({...piece, text: piece.value.join(''), changed: piece.added || piece.removed}));
  // Marks on lines that share only spaces and punctuation would be noise.
  if (pieces.some(({changed, text}) => !changed && /[\p{L}\p{N}]/u.test(text))) {
    removed.words = pieces.filter(piece => !piece.added);
    added.words = pieces.filter(piece => !piece.removed);
  }
}
