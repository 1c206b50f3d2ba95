import type {KubeObject} from '../../api/types';
import {unfinished} from '../../app/leaving';
import {Shared, useShared} from '../../ui/state';

export interface Draft {
  /** The API path of the edited object, or NEW_OBJECTS. */
  subject: string;
  text: string;
  /** The version from which the edit started. */
  base?: KubeObject;
}

export const NEW_OBJECTS = 'new';

/** Unsaved text. It is kept outside the editor, which disappears behind another tab or when the session ends. */
export const draft = new Shared<Draft | undefined>(undefined);

export function useDraft(subject: string): Draft | undefined {
  const current = useShared(draft);
  return current?.subject === subject ? current : undefined;
}

const EDIT = {loss: 'Your unsaved changes will be discarded.', abandon: () => void (draft.value = undefined)};
draft.subscribe(() => draft.value ? unfinished.add(EDIT) : unfinished.delete(EDIT));

export function discardDraft(): void {
  if (confirm('Discard your unsaved changes?')) {
    EDIT.abandon();
  }
}
