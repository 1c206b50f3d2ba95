import type {JSX} from 'preact';
import {useState} from 'preact/hooks';
import {useLoad} from '../../../api/load';
import type {KubeObject} from '../../../api/types';
import {Age} from '../../../ui/Age';
import {Confirm} from '../../../ui/Confirm';
import {Badge} from '../../../ui/layout';
import {Async, Notice} from '../../../ui/states';
import {toast} from '../../../ui/toasts';
import {ObjectDiff} from '../../yaml/ObjectDiff';
import type {PodTemplate, Workload} from '../fields';
import type {DialogProps} from '../props';
import {PAUSED} from './operations';
import {patch} from './patch';
import {loadRevisions} from './revisions';

export default function RollBack({kind, object, onClose}: DialogProps): JSX.Element {
  const {metadata: {name}, spec} = object as Workload;
  const loaded = useLoad(signal => loadRevisions(kind, object, signal), []);
  const [number, setNumber] = useState<number>();
  const chosen = loaded.data?.find(revision => revision.number === number) ?? loaded.data?.[1];

  async function confirm(): Promise<void> {
    if (chosen) {
      await patch(kind, object, chosen.patch);
      toast(`Rolling back ${name} to revision ${chosen.number}`);
    }
  }

  return <Confirm title={`Roll back ${kind.kind} ${name}?`} verb="Roll back" wide disabled={!chosen || spec?.paused}
    onConfirm={confirm} onClose={onClose}>
    {spec?.paused && <Notice tone="warn">{PAUSED}</Notice>}
    <Async of={loaded}>{revisions => revisions.length < 2
      ? <Notice tone="neutral">It has no earlier revision.</Notice>
      : <div class="action-list" role="radiogroup" aria-label="Revision">{revisions.map((revision, index) =>
        <label key={revision.number} class="row">
          <input type="radio" name="revision" disabled={index === 0} checked={revision === chosen}
            onChange={() => setNumber(revision.number)} />
          <strong>Revision {revision.number}</strong>
          {index === 0 && <Badge tone="info">Current</Badge>}
          <span class="grow">
            <span class="mono">{revision.template.spec?.containers?.map(({image}) => image).join(', ')}</span>
            {revision.cause && <span class="muted"> · {revision.cause}</span>}
          </span>
          <span class="muted"><Age time={revision.created} suffix=" ago" /></span>
        </label>)}
      </div>}
    </Async>
    {chosen && <ObjectDiff before={withTemplate(name, spec?.template)} after={withTemplate(name, chosen.template)} />}
  </Confirm>;
}

/** Only the template is compared. In a ControllerRevision, its fields are in another order. */
function withTemplate(name: string, template: PodTemplate = {}): KubeObject {
  const {metadata: {creationTimestamp, ...metadata} = {}, spec} = template;
  return {metadata: {name}, spec: {template: sortedFields({metadata, spec})}};
}

function sortedFields(value: unknown): unknown {
  if (typeof value !== 'object' || value === null) {
    return value;
  }
  return Array.isArray(value) ? value.map(sortedFields) : Object.fromEntries(
    Object.entries(value).sort(([a], [b]) => a.localeCompare(b)).map(([name, field]) => [name, sortedFields(field)]));
}
