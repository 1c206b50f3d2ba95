import type {ComponentChildren, JSX} from 'preact';

interface Props {
  label: string;
  value: number;
  /** Without it, there is no bar. */
  max?: number;
  /** The value in words. */
  children?: ComponentChildren;
}

/** A share of a limit, as a bar that changes its color near the limit. */
export function Meter({label, value, max, children}: Props): JSX.Element {
  const percent = max ? Math.min(100, Math.round(100 * value / max)) : undefined;
  return <span class="meter number">
    {percent !== undefined && <span role="meter" aria-label={label} aria-valuenow={percent} title={`${percent}%`}
      class={percent >= 90 ? 'bad' : percent >= 75 ? 'warn' : 'info'}><span style={{width: `${percent}%`}} /></span>}
    <span>{children}</span>
  </span>;
}
