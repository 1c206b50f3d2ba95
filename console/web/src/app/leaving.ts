/** Something that ends when the user leaves the page, such as unsaved text or a shell. */
export interface Work {
  /** A sentence that says what would be lost. */
  loss: string;
  abandon?: () => void;
}

export const unfinished = new Set<Work>();

/** Asks once for all unfinished work, so that a user who stays has lost none of it. */
export function mayLeave(): boolean {
  const all = [...unfinished];
  if (all.length > 0 && !confirm(`Leave this page? ${all.map(work => work.loss).join(' ')}`)) {
    return false;
  }
  all.forEach(work => work.abandon?.());
  return true;
}

addEventListener('beforeunload', event => {
  if (unfinished.size > 0) {
    event.preventDefault();
  }
});
