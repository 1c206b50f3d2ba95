import type {JSX, TargetedPointerEvent} from 'preact';
import {useState} from 'preact/hooks';
import {duration} from '../../ui/format';

interface Props {
  name: 'CPU' | 'Memory';
  /** Oldest first; times in milliseconds. */
  points: {time: number; value: number}[];
  capacity: number;
  capacityText: string;
}

const HOUR = 3_600_000;
/** Percentages of the capacity at the top of a chart. On a full scale, a quiet node would be a flat line. */
const SCALES = [5, 10, 25, 50];

/** The last hour. It ends at the newest point, so no clock has to agree with the node's. */
export function UsageChart({name, points, capacity, capacityText}: Props): JSX.Element | null {
  const [pointer, setPointer] = useState<number>();
  const end = points.at(-1)?.time ?? 0;
  const placed = points.filter(({time}) => time >= end - HOUR && time <= end).map(({time, value}) =>
    ({age: end - time, x: 100 - 100 * (end - time) / HOUR, percent: Math.min(100, 100 * value / capacity)}));
  const [first] = placed;
  const last = placed.at(-1);
  if (!first || !last || !capacity) {
    return null;
  }
  const marked = pointer === undefined ? last
    : placed.reduce((best, each) => Math.abs(each.x - pointer) < Math.abs(best.x - pointer) ? each : best);
  const peak = Math.round(Math.max(...placed.map(({percent}) => percent)));
  const scale = SCALES.find(each => each > peak) ?? 100;
  const position = ({x, percent}: typeof last): string => `${x.toFixed(2)} ${(100 - 100 * percent / scale).toFixed(1)}`;
  const line = placed.map(position).join('L');
  const follow = (event: TargetedPointerEvent<SVGSVGElement>): void => {
    const {left, width} = event.currentTarget.getBoundingClientRect();
    setPointer(100 * (event.clientX - left) / width);
  };
  return <div class={`usage-chart ${name.toLowerCase()}`}>
    <svg viewBox="0 0 100 100" preserveAspectRatio="none" role="img" onPointerMove={follow}
      onPointerLeave={() => setPointer(undefined)} aria-label={`${name} in the last hour: at most ${peak}%`}>
      <path class="area" d={`M${first.x} 100L${line}V100z`} />
      <path class="line" d={`M${line}`} />
      <path class="line mark" d={`M${position(marked)}h0`} />
    </svg>
    <span class="usage-scale muted" aria-hidden="true">0–{scale}%</span>
    <div class="number">
      <strong>{Math.round(marked.percent)}%</strong>
      <span class="muted">{marked === last ? `of ${capacityText}` : `${duration(marked.age)} ago`}</span>
    </div>
  </div>;
}
