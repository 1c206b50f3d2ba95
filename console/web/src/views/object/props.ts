import type {Kind, KubeObject} from '../../api/types';

export interface ObjectTabProps {
  kind: Kind;
  /** Of a deleted object, only the name and the namespace are known. */
  object: KubeObject;
}

export interface DialogProps extends ObjectTabProps {
  onClose: () => void;
}
