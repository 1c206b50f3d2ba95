import type {ComponentChildren, JSX} from 'preact';
import {useLayoutEffect, useMemo, useRef, useState} from 'preact/hooks';
import {Icon} from '../../ui/Icon';
import type {Line, Origin} from './line';

const COLORS = 6;
/** A view that is this many pixels from its end still follows the log. */
const END_MARGIN = 8;
/** While it follows, only these are rendered: a busy log replaces all rows several times a second. */
const FOLLOWED_LINES = 300;

interface Props {
  lines: Line[];
  wraps: boolean;
  showsTimes: boolean;
  /** The name of a line's source, or "" for none. Rows are rendered again when the function changes. */
  label: (origin: Origin) => string;
  /** Shown instead of an empty list. */
  children: ComponentChildren;
}

/** Stays at the newest line. While the user has scrolled up, it keeps showing the lines that it had then. */
export function LogLines({lines, wraps, showsTimes, label, children}: Props): JSX.Element {
  const box = useRef<HTMLDivElement>(null);
  const lastTop = useRef(0);
  const distanceFromEnd = useRef(0);
  const [frozen, setFrozen] = useState<Line[]>();
  const shown = useMemo(() => frozen ?? lines.slice(-FOLLOWED_LINES), [frozen ?? lines, !frozen]);
  // Preact skips a row whose element it has already rendered.
  const rows = useMemo(() => new WeakMap<Line, JSX.Element>(), [label, showsTimes]);
  useLayoutEffect(() => {
    if (box.current) {
      box.current.scrollTop = box.current.scrollHeight - (frozen ? distanceFromEnd.current : 0);
      lastTop.current = box.current.scrollTop;
    }
  }, [shown, wraps, rows]);

  function scrolled({scrollTop, scrollHeight, clientHeight}: HTMLElement): void {
    if (scrollHeight - scrollTop - clientHeight <= END_MARGIN) {
      setFrozen(undefined);
    } else if (scrollTop < lastTop.current) {
      setFrozen(frozen ?? lines);
    }
    distanceFromEnd.current = scrollHeight - scrollTop;
    lastTop.current = scrollTop;
  }

  function row(line: Line): JSX.Element {
    const {id, time, text, spans, origin} = line;
    const element = rows.get(line) ?? <div key={id} class="log-line">
      {showsTimes && <time dateTime={time} title={time}>{localTime(time)} </time>}
      {label(origin) && <span class={`log-source color-${origin.ordinal % COLORS}`}
        title={`${origin.pod}/${origin.container}`}>{label(origin)} </span>}
      <span class="log-text">
        {text.slice(0, spans[0]?.start)}
        {spans.map(({start, classes}, index) =>
          <span key={start} class={classes}>{text.slice(start, spans[index + 1]?.start)}</span>)}
      </span>
    </div>;
    rows.set(line, element);
    return element;
  }

  return <div class="log-frame card flush">
    <div ref={box} class={wraps ? 'log-lines wraps' : 'log-lines'} role="log" aria-label="Log" aria-live="off"
      tabIndex={0} onScroll={event => scrolled(event.currentTarget)}>
      {shown.length ? shown.map(row) : children}
    </div>
    {frozen && <button class="primary" onClick={() => setFrozen(undefined)}>
      <Icon name="down" /> Paused. Go to the newest line
    </button>}
  </div>;
}

const CLOCK = new Intl.DateTimeFormat('sv', {
  year: 'numeric', month: '2-digit', day: '2-digit',
  hour: '2-digit', minute: '2-digit', second: '2-digit', fractionalSecondDigits: 3,
});

/** Like 2026-01-02 15:04:05.000, which is how the Swedish locale writes it, apart from the comma. */
function localTime(time: string): string {
  return CLOCK.format(new Date(time)).replace(',', '.');
}
