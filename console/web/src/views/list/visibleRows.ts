import type {RefObject} from 'preact';
import {useLayoutEffect, useMemo, useState} from 'preact/hooks';
import type {Row} from './table';

/** Rows that are rendered beyond each edge, so that fast scrolling shows no gap. */
const MARGIN = 8;
/** Beyond this many, the measured heights of rows that have left the table are forgotten. */
const MOST_STALE = 1000;

export interface VisibleRows {
  first: number;
  end: number;
  /** The pixels that stand for the rows before `first`, and for those from `end` on. */
  above: number;
  below: number;
  /** The number of rows in view. */
  page: () => number;
  /** Scrolls just far enough to show a row. */
  reveal: (index: number) => void;
}

/** The range of rows to render in a scrolling element. A row counts as one line until it has been rendered. */
export function useVisibleRows(scroller: RefObject<HTMLElement | null>, rows: Row[]): VisibleRows {
  const [line] = useState(() => Math.round(2.5 * parseFloat(getComputedStyle(document.documentElement).fontSize)));
  const [measured, setMeasured] = useState({heights: new Map<string, number>()});
  const [top, setTop] = useState(0);
  const offsets = useMemo(() => offsetsOf(rows, measured.heights, line), [rows, measured]);
  const offsetOf = (index: number): number => offsets[index] ?? 0;
  const indexAt = (pixels: number): number => Math.max(0, offsets.findLastIndex(offset => offset <= pixels));
  const follow = (): void => setTop(indexAt(scroller.current?.scrollTop ?? 0));

  function measure(element: HTMLElement): void {
    const changes = [...element.querySelectorAll<HTMLElement>('tr[data-index]')].map(row => {
      const index = Number(row.dataset['index']);
      const {height} = row.getBoundingClientRect();
      return {index, height, growth: height - (offsetOf(index + 1) - offsetOf(index))};
    }).filter(({height, growth}) => height > 0 && Math.abs(growth) > 0.5);
    if (changes.length === 0) {
      return follow();
    }
    for (const {index, height, growth} of changes) {
      measured.heights.set(rows[index]?.key ?? '', height);
      if (index < top) { // What the user is reading stays in place.
        element.scrollTop += growth;
      }
    }
    setMeasured({...measured});
  }

  useLayoutEffect(() => {
    const element = scroller.current;
    const resize = (): void => setMeasured({...measured});
    if (element) {
      measure(element);
    }
    element?.addEventListener('scroll', follow, {passive: true});
    addEventListener('resize', resize);
    return () => {
      element?.removeEventListener('scroll', follow);
      removeEventListener('resize', resize);
    };
  });

  function reveal(index: number): void {
    const element = scroller.current;
    if (element) {
      const least = offsetOf(index + 1) + line - element.clientHeight;
      element.scrollTop = Math.min(offsetOf(index), Math.max(least, element.scrollTop));
      follow();
    }
  }

  const capacity = Math.ceil(innerHeight / line);
  // After a search, the scroll position may be beyond the last row.
  const first = Math.max(0, Math.min(top, rows.length - capacity) - MARGIN);
  const end = Math.min(rows.length, top + capacity + MARGIN);
  const page = (): number => Math.max(1, indexAt(offsetOf(top) + (scroller.current?.clientHeight ?? 0) - line) - top);
  return {first, end, above: offsetOf(first), below: offsetOf(rows.length) - offsetOf(end), page, reveal};
}

/** Where each row starts, and where the last one ends. */
function offsetsOf(rows: Row[], heights: Map<string, number>, line: number): number[] {
  if (heights.size > rows.length + MOST_STALE) {
    const present = new Set(rows.map(({key}) => key));
    heights.forEach((_, key) => present.has(key) || heights.delete(key));
  }
  let sum = 0;
  return [0].concat(rows.map(({key}) => sum += heights.get(key) ?? line));
}
