import './summary.css';
import type {ComponentType, JSX} from 'preact';
import {idOf} from '../fields';
import type {ObjectTabProps} from '../props';
import {Conditions} from './Conditions';
import {Containers} from './Containers';
import {Data} from './Data';
import {Details} from './Details';
import {Events} from './Events';
import {FieldTree} from './FieldTree';
import {Labels} from './Labels';
import {NodeCapacity} from './NodeCapacity';
import {NodePods, ServicePods} from './PodTable';
import {Ports} from './Ports';
import {Problems} from './Problems';
import {Relations} from './Relations';

/** What is shown of a kind besides what all kinds have. Any other kind shows its fields. */
const SECTIONS: Record<string, ComponentType<ObjectTabProps>[]> = {
  'pods': [Containers],
  'deployments.apps': [Containers],
  'statefulsets.apps': [Containers],
  'daemonsets.apps': [Containers],
  'replicasets.apps': [Containers],
  'replicationcontrollers': [Containers],
  'jobs.batch': [Containers],
  'cronjobs.batch': [Containers],
  'nodes': [NodeCapacity, NodePods],
  'services': [Ports, ServicePods],
  'configmaps': [Data],
  'secrets': [Data],
};

export default function SummaryTab(props: ObjectTabProps): JSX.Element {
  // Another object of the same name must not inherit revealed values.
  return <div class="stack summary" key={props.object.metadata.uid}>
    <Problems {...props} />
    <div class="columns">
      <Details {...props} />
      <div class="stack"><Relations {...props} /><Labels {...props} /></div>
    </div>
    {(SECTIONS[idOf(props.kind)] ?? [FieldTree]).map((Section, index) => <Section key={index} {...props} />)}
    <Conditions {...props} />
    <Events {...props} />
  </div>;
}
