import type {JSX} from 'preact';
import {Notice} from '../ui/states';
import {useIsExcluded} from './confinement';
import {here, navigate, useNamespace} from './location';

/** For a user who has landed in a namespace that is not theirs. */
export function NamespacePrompt(): JSX.Element | null {
  const namespace = useNamespace();
  if (!useIsExcluded(namespace || undefined) || !namespace) {
    return null;
  }
  return <Notice tone="info" title="Which namespace do you work in?">
    Your permissions do not cover the pods of {namespace}. This browser remembers the namespaces that you can use.
    <form class="row namespace-prompt" onSubmit={event => {
      event.preventDefault();
      navigate(here({namespace: (new FormData(event.currentTarget).get('namespace') as string).trim()}));
    }}>
      <input name="namespace" aria-label="Your namespace" required spellcheck={false} autocapitalize="off" />
      <button class="primary">Open</button>
    </form>
  </Notice>;
}
