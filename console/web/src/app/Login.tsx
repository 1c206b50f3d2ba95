import './login.css';
import type {JSX} from 'preact';
import {useState} from 'preact/hooks';
import {asError} from '../api/http';
import {withQuery} from '../api/paths';
import {logIn, useSession} from '../api/session';
import {Logo} from '../ui/Icon';
import {Notice} from '../ui/states';

const SEE_LOG = "The server's log has the cause.";
const SIGN_ON_FAILURES = new Map([
  ['busy', 'Too many logins are in progress. Try again.'],
  ['unconfigured', 'This server has no provider configured.'],
  ['stale', 'This browser did not start the login, or it took too long. Try again.'],
  ['denied', `The provider refused the login. ${SEE_LOG}`],
  ['provider', `The server could not get a valid response from the provider. ${SEE_LOG}`],
  ['token', `The server rejected the provider's ID token. ${SEE_LOG}`],
  ['session', `The server could not start a session. Try again later. ${SEE_LOG}`],
]);

/** Anybody can write the code into a link, so it is never shown. */
export function signOnFailure(code: string): string {
  return `Single sign-on failed. ${SIGN_ON_FAILURES.get(code) ?? 'Try again.'}`;
}

export function Login({problem}: {problem?: string}): JSX.Element {
  const {methods} = useSession();
  const [failure, setFailure] = useState<string>();
  const [busy, setBusy] = useState(false);
  const usesPassword = methods.includes('password');
  const usesOidc = methods.includes('oidc');

  async function submit(form: HTMLFormElement): Promise<void> {
    const data = new FormData(form);
    const field = (name: string): string => data.get(name) as string;
    setBusy(true);
    await logIn(usesPassword ? {name: field('name'), password: field('password')} : {token: field('token').trim()})
      .catch((cause: unknown) => setFailure(asError(cause).message));
    setBusy(false);
  }

  return <main class="login">
    <form class="card stack" onSubmit={event => {
      event.preventDefault();
      void submit(event.currentTarget);
    }}>
      <h1 class="row"><Logo size={32} /> Log in to Keelson</h1>
      {(failure ?? problem) && <Notice tone="bad">{failure ?? problem}</Notice>}
      {usesOidc && <a class="button primary" target="_self"
        href={withQuery('/ui/oidc/start', {next: location.pathname + location.search})}>Log in with single sign-on</a>}
      {usesPassword
        ? <>
          <label class="field">User name<input name="name" autocomplete="username" required autofocus /></label>
          <label class="field">Password<input name="password" type="password" autocomplete="current-password" /></label>
        </>
        : <label class="field">
          Token<input name="token" type="password" autocomplete="off" required autofocus />
        </label>}
      <button class={usesOidc ? '' : 'primary'} disabled={busy}>Log in</button>
      {!usesPassword && <p class="muted small">
        To log in as the user of your kubeconfig, run <code>keelson console</code>. To get a token for a service
        account, run <code>kubectl create token NAME</code>.
      </p>}
    </form>
  </main>;
}
