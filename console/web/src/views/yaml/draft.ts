import type {KubeObject} from '../../api/types';
import {leaveGuards} from '../../app/location';
import {Shared, useShared} from '../../ui/state';

export interface Draft {
  /** The API path of the edited object, or NEW_OBJECTS. */
  subject: string;
  text: string;
  /** The version from which the edit started. */
  base?: KubeObject;
}

export const NEW_OBJECTS = 'new';

/** Unsaved text. It is kept outside the editor, which disappears when its object is deleted or the session ends. */
export const draft = new Shared<Draft | undefined>(undefined);

export function useDraft(subject: string): Draft | undefined {
  const current = useShared(draft);
  return current?.subject === subject ? current : undefined;
}

/** Asks the user if there is unsaved text. Returns false if they want to keep it. */
export function discardDraft(): boolean {
  if (draft.value && confirm('Discard your unsaved changes?')) {
    draft.value = undefined;
  }
  return !draft.value;
}

leaveGuards.add(discardDraft);
addEventListener('beforeunload', event => {
  if (draft.value) {
    event.preventDefault();
  }
});
