import type {ComponentType} from 'preact';
import type {Access} from '../../api/access';
import type {Kind, KubeObject} from '../../api/types';

export interface ObjectTabProps {
  kind: Kind;
  /** Of a deleted object, only the name and the namespace are known. */
  object: KubeObject;
}

export interface ObjectTab {
  id: string;
  label: string;
  /** Without it, the tab applies to every object. */
  appliesTo?: (props: ObjectTabProps) => boolean;
  /** The permission that it needs, other than reading the object. */
  access?: (props: ObjectTabProps) => Access;
  showsDeleted?: boolean;
  View: ComponentType<ObjectTabProps>;
}

/** In the order shown: summary, why, yaml, history, logs, terminal. */
export const TABS: ObjectTab[] = [
];
