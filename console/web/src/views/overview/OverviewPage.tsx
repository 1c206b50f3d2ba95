import './overview.css';
import type {JSX} from 'preact';
import {useNamespace} from '../../app/location';
import {Page} from '../../ui/layout';
import {useFindings} from './findings';
import {Members} from './Members';
import {useNodes} from './nodes';
import {NodesCard} from './NodesCard';
import {RecentChanges} from './RecentChanges';
import {Verdict} from './Verdict';
import {VolumesCard} from './VolumesCard';
import {useWorkloads} from './workloads';
import {WorkloadsCard} from './WorkloadsCard';

export default function OverviewPage(): JSX.Element {
  const namespace = useNamespace();
  const findings = useFindings();
  const nodes = useNodes();
  const workloads = useWorkloads(namespace);
  return <Page title="Overview">
    <Verdict findings={findings} nodes={nodes} workloads={workloads} namespace={namespace} />
    <div class="overview">
      <div class="stack overview-cluster">
        {findings.data !== null && <Members findings={{...findings, data: findings.data}} />}
        {nodes.data !== null && <NodesCard nodes={{...nodes, data: nodes.data}} />}
      </div>
      <div class="stack overview-work">
        <RecentChanges namespace={namespace} />
        {workloads.data !== null && workloads.data?.length !== 0
          && <WorkloadsCard workloads={{...workloads, data: workloads.data}} namespace={namespace} />}
        <VolumesCard namespace={namespace} />
      </div>
    </div>
  </Page>;
}
