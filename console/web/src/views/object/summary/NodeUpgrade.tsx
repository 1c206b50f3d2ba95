import type {JSX} from 'preact';
import {count} from '../../../ui/format';
import {Notice} from '../../../ui/states';
import {isOver, phaseOf, titleOf, useUpgrade} from '../../overview/upgrade';
import type {ObjectTabProps} from '../props';

const STATES: Record<string, string> = {
  STAGING: 'is fetching and checking its package',
  STAGED: 'is waiting for its turn',
  INSTALLING: 'is installing it',
  DONE: 'has installed it',
  OFF: 'is off, and follows when it returns',
  MANUAL: 'is skipped',
};

/** The node's part in an upgrade that has not ended. */
export function NodeUpgrade({object}: ObjectTabProps): JSX.Element | null {
  const upgrade = useUpgrade().data;
  if (!upgrade || isOver(upgrade)) {
    return null;
  }
  const {steps, waitingFor} = upgrade;
  // The step of a server has the name of its member. If that differs from the node's, only the progress is shown.
  const own = steps.findLast(({machine}) => machine.name.toLowerCase() === object.metadata.name);
  const failed = steps.find(({state}) => state === 'FAILED');
  const title = titleOf(upgrade);
  const progress = `Done: ${steps.filter(({state}) => state === 'DONE').length} of ${count(steps.length, 'machine')}.`;
  if (failed) {
    return <Notice tone="warn" title={`${title} has stopped at ${failed.machine.name}`}>
      <p>{failed.note}</p>
      {own && `This machine has ${own.state === 'DONE' ? '' : 'not '}completed it. `}{progress}
    </Notice>;
  }
  return <Notice tone="info" title={`${title} is ${phaseOf(upgrade).toLowerCase()}`}>
    {own && `This machine ${STATES[own.state] ?? own.state}${own.note && ` (${own.note})`}. `}{progress}
    {waitingFor && <p>Waiting: {waitingFor}</p>}
  </Notice>;
}
