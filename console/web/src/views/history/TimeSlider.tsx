import type {JSX} from 'preact';
import {useEffect, useState} from 'preact/hooks';
import {useNow} from '../../ui/Age';
import {duration} from '../../ui/format';
import {clockTime} from './change';

/** Times are in milliseconds. */
interface Props {
  earliest: number;
  /** Undefined is the present. */
  value: number | undefined;
  /** The times of changes, newest first. */
  changes: number[];
  onChange: (time: number | undefined) => void;
}

/** While the slider moves, nothing is requested. */
const SETTLE_MILLISECONDS = 150;
const MARK_POSITIONS = 400;

export function TimeSlider({earliest, value, changes, onChange}: Props): JSX.Element {
  const now = Math.max(useNow(), changes[0] ?? 0);
  const [moving, setMoving] = useState<{time: number | undefined}>();
  useEffect(() => {
    const timer = moving && setTimeout(() => {
      onChange(moving.time);
      setMoving(undefined);
    }, SETTLE_MILLISECONDS);
    return () => clearTimeout(timer);
  }, [moving]);

  const time = moving ? moving.time : value;
  const start = Math.min(earliest, value ?? now);
  const [min, max] = [Math.floor(start / 1000), Math.floor(now / 1000) + 1];
  const text = time === undefined ? 'Now' : `${clockTime(time)}, ${duration(now - time)} ago`;
  const previous = changes.find(change => change <= (time ?? now));
  const next = time === undefined ? undefined : changes.findLast(change => change > time);
  const marks = new Set(changes.filter(change => change >= start)
    .map(change => Math.round((change / 1000 - min) / (max - min) * MARK_POSITIONS)));

  return <section class="card time-slider" aria-label="Point in time">
    <div class="row">
      <h2 class="grow number">{text}</h2>
      <div class="row">
        <button aria-label="Previous change" title="Go to just before the previous change"
          disabled={previous === undefined} onClick={() => setMoving({time: (previous ?? now) - 1})}>Previous</button>
        <button aria-label="Next change" title="Go to the next change"
          disabled={next === undefined} onClick={() => setMoving({time: next})}>Next</button>
        <button disabled={time === undefined} onClick={() => setMoving({time: undefined})}>Now</button>
      </div>
    </div>
    <svg viewBox={`0 0 ${MARK_POSITIONS} 1`} preserveAspectRatio="none" aria-hidden="true">
      <path d={[...marks].map(position => `M${position} 0v1`).join('')} />
    </svg>
    <input type="range" aria-label="Time" aria-valuetext={time === undefined ? 'Now' : clockTime(time)}
      min={min} max={max} value={time === undefined ? max : Math.floor(time / 1000)} onInput={event => {
        const second = event.currentTarget.valueAsNumber;
        setMoving({time: second >= max ? undefined : Math.max(start, second * 1000)});
      }} />
    <div class="row muted small"><span class="grow">{clockTime(start)}</span>Now</div>
  </section>;
}
