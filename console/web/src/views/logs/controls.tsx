// Controls whose state is a parameter of the URL.
import type {JSX} from 'preact';
import {useParameter} from '../../app/location';

interface Control {
  name: string;
  label: string;
}

export function useSwitch(name: string): boolean {
  return !['', '0', 'false'].includes(useParameter(name)[0]);
}

export function Switch({name, label}: Control): JSX.Element {
  const [, set] = useParameter(name);
  const isOn = useSwitch(name);
  return <label class="row">
    <input type="checkbox" checked={isOn} onChange={event => set(event.currentTarget.checked ? '1' : '')} />
    {label}
  </label>;
}

/** The chosen value remains an option even if it no longer exists. */
export function Choice({name, label, all, values}: Control & {all: string; values: string[]}): JSX.Element {
  const [value, set] = useParameter(name);
  return <select aria-label={label} value={value} onChange={event => set(event.currentTarget.value)}>
    <option value="">{all}</option>
    {[...new Set([...values, value])].filter(Boolean).sort()
      .map(each => <option key={each} value={each}>{each}</option>)}
  </select>;
}
