import './editor.css';
import type {JSX} from 'preact';
import {useMemo, useState} from 'preact/hooks';
import {count} from '../ui/format';
import {compare, type Line} from './compare';

/** Unchanged lines that are hidden, from this index on. */
interface Fold {
  start: number;
  size: number;
}

/** Unchanged lines shown around each change. */
const CONTEXT = 3;
/** Rows rendered at first, and with each request for more. */
const PAGE = 1000;
const SIGNS = {same: '', added: '+', removed: '−'};
const ELEMENTS = {same: 'span', added: 'ins', removed: 'del'} as const;

/** A unified diff of two texts. */
export function Diff({before, after}: {before: string; after: string}): JSX.Element {
  const {lines, isCoarse} = useMemo(() => compare(before, after), [before, after]);
  const [unfolded, setUnfolded] = useState({lines, starts: [] as number[]});
  const [limit, setLimit] = useState(PAGE);
  const starts = unfolded.lines === lines ? unfolded.starts : [];
  const rows = fold(lines, starts);
  const marksEnd = before !== '' && after !== '' && before.endsWith('\n') !== after.endsWith('\n');
  return <div class="diff" role="group" aria-label="Differences">
    {before === after && <p>No differences.</p>}
    {isCoarse && <p>The texts differ too much to match their lines, so the changed part is shown as replaced.</p>}
    {rows.slice(0, limit).map(row => 'size' in row
      ? <button type="button" onClick={() => setUnfolded({lines, starts: [...starts, row.start]})}>
        Show {count(row.size, 'unchanged line')}
      </button>
      : <Row line={row} marksEnd={marksEnd} />)}
    {rows.length > limit && <button type="button" onClick={() => setLimit(limit + PAGE)}>
      Show more ({count(rows.length - limit, 'line')} left)
    </button>}
  </div>;
}

function Row({line: {type, text, before, after, words}, marksEnd}: {line: Line; marksEnd: boolean}): JSX.Element {
  const Text = ELEMENTS[type];
  return <div class={`diff-line ${type}`}>
    <span aria-hidden="true">{before}</span>
    <span aria-hidden="true">{after}</span>
    <span>{SIGNS[type]}</span>
    <Text>
      {words?.map(word => word.changed ? <mark>{word.text}</mark> : word.text) ?? text}
      {marksEnd && !text.endsWith('\n') && <span class="muted"> (no line feed at the end)</span>}
    </Text>
  </div>;
}

function fold(lines: Line[], unfolded: number[]): (Line | Fold)[] {
  const parts: (Line | Fold)[][] = [];
  for (let from = 0, to = 0; from < lines.length; from = to) {
    const type = lines[from]?.type;
    while (to < lines.length && lines[to]?.type === type) {
      to++;
    }
    const start = from === 0 ? 0 : from + CONTEXT;
    const end = to === lines.length ? to : to - CONTEXT;
    parts.push(type === 'same' && end - start > 2 && !unfolded.includes(start)
      ? [...lines.slice(from, start), {start, size: end - start}, ...lines.slice(end, to)]
      : lines.slice(from, to));
  }
  return parts.flat();
}
