import './overview.css';
import type {JSX} from 'preact';
import {core} from '../../api/paths';
import {useNamespace} from '../../app/location';
import {Page} from '../../ui/layout';
import {useReadableObject} from '../object/summary/readable';
import {FailoversCard} from './FailoversCard';
import {Members} from './Members';
import {useNodes} from './nodes';
import {NodesCard} from './NodesCard';
import {RecentChanges} from './RecentChanges';
import {useStatus} from './status';
import {isOver, useUpgrade} from './upgrade';
import {UpgradeCard} from './UpgradeCard';
import {Verdict} from './Verdict';
import {VolumesCard} from './VolumesCard';
import {useWorkloads} from './workloads';
import {WorkloadsCard} from './WorkloadsCard';

export default function OverviewPage(): JSX.Element {
  const namespace = useNamespace();
  const status = useStatus();
  const nodes = useNodes();
  const workloads = useWorkloads(namespace);
  const upgrade = useUpgrade();
  const isEmpty = workloads.data?.kinds.every(({total}) => total === 0);
  const isAbsent = useReadableObject(core('namespaces'), undefined, isEmpty ? namespace : undefined) === null;
  return <Page title="Overview">
    <Verdict status={status} nodes={nodes} workloads={workloads} upgrade={upgrade} namespace={namespace}
      isAbsent={isAbsent} />
    <div class="overview">
      <div class="stack overview-cluster">
        {upgrade.data && !isOver(upgrade.data) && <UpgradeCard upgrade={upgrade.data} />}
        {status.data !== null && <Members status={{...status, data: status.data}} />}
        {nodes.data !== null && <NodesCard nodes={{...nodes, data: nodes.data}} />}
        <FailoversCard />
        {upgrade.data && isOver(upgrade.data) && <UpgradeCard upgrade={upgrade.data} />}
      </div>
      <div class="stack overview-work">
        <RecentChanges namespace={namespace} />
        {workloads.data !== null && workloads.data?.kinds.length !== 0
          && <WorkloadsCard workloads={{...workloads, data: workloads.data?.kinds}} namespace={namespace} />}
        <VolumesCard namespace={namespace} />
      </div>
    </div>
  </Page>;
}
