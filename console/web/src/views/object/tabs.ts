import type {ComponentType} from 'preact';
import type {Access} from '../../api/access';
import {lazy} from '../../ui/lazy';
import {LOGS, TERMINAL} from './podTabs';
import type {ObjectTabProps} from './props';

export interface ObjectTab {
  id: string;
  label: string;
  /** Without it, the tab applies to every object. */
  appliesTo?: (props: ObjectTabProps) => boolean;
  /** The permission that it needs, other than reading the object. */
  access?: (props: ObjectTabProps) => Access;
  showsDeleted?: boolean;
  /** Once opened, it is only hidden while another tab is shown. */
  staysOpen?: boolean;
  View: ComponentType<ObjectTabProps>;
}

/** In the order shown: summary, why, yaml, history, logs, terminal. */
export const TABS: ObjectTab[] = [
  {id: 'summary', label: 'Summary', View: lazy(() => import('./summary/SummaryTab'))},
  {
    id: 'why', label: 'Why?', View: lazy(() => import('../why/WhyTab')),
    appliesTo: ({kind}) => kind.group === '' && ['pods', 'services'].includes(kind.resource),
  },
  {id: 'yaml', label: 'YAML', View: lazy(() => import('../yaml/YamlTab'))},
  {id: 'history', label: 'History', View: lazy(() => import('../history/HistoryTab')), showsDeleted: true},
  {...LOGS, label: 'Logs', View: lazy(() => import('../logs/LogsTab'))},
  {...TERMINAL, label: 'Terminal', View: lazy(() => import('../terminal/TerminalTab')), staysOpen: true},
];
