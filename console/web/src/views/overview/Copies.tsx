import type {JSX} from 'preact';
import {Badge} from '../../ui/layout';
import type {Copy} from './replicas';

export function Copies({copies}: {copies: Copy[]}): JSX.Element {
  return <>{copies.map(({node, state, isCurrent, problem}) => <div key={node}>
    <Badge tone={problem ? 'bad' : isCurrent ? 'good' : 'warn'}>{state}</Badge> on {node}{problem && `: ${problem}`}
  </div>)}</>;
}
