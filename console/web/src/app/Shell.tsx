import './shell.css';
import type {ComponentChildren, JSX} from 'preact';
import {useLayoutEffect, useState} from 'preact/hooks';
import {asError, connected} from '../api/http';
import {withQuery} from '../api/paths';
import {logOut, useSession} from '../api/session';
import {Icon, Logo} from '../ui/Icon';
import {useShared} from '../ui/state';
import {Boundary} from '../ui/states';
import {Toasts, toast} from '../ui/toasts';
import {ConnectionBanner} from './ConnectionBanner';
import {mayLeave, unfinished} from './leaving';
import {useLocation, useNamespace} from './location';
import {NamespaceChoice} from './NamespaceChoice';
import {NamespacePrompt} from './NamespacePrompt';
import {Navigation} from './Navigation';
import {SearchButton} from './SearchButton';
import {theme, toggleTheme} from './theme';

/** What surrounds every page: navigation, namespace, user and the state of the connection. */
export function Shell({children}: {children: ComponentChildren}): JSX.Element {
  const {mode, user, methods} = useSession();
  const {pathname, searchParams} = useLocation();
  const namespace = useNamespace();
  const [showsMenu, setShowsMenu] = useState(false);
  const isDark = useShared(theme) === 'dark';
  const isConnected = useShared(connected);
  useLayoutEffect(() => setShowsMenu(false), [pathname]);

  return <div class="shell">
    <button class="skip" onClick={() => document.querySelector('main')?.focus()}>Skip to content</button>
    <aside class={showsMenu ? 'open' : ''}>
      <a class="brand" href={withQuery('/ui/', {namespace})}><Logo size={26} /> Keelson</a>
      <Navigation />
    </aside>
    <header>
      <button class="quiet menu" aria-label="Menu" aria-expanded={showsMenu} onClick={() => setShowsMenu(!showsMenu)}>
        <Icon name="menu" />
      </button>
      {mode === 'cluster' && !pathname.startsWith('/ui/store') && <NamespaceChoice />}
      {mode === 'cluster' && <SearchButton />}
      <span class="user truncate" title={user?.groups?.join(', ')}>{user?.name}</span>
      <button class="quiet" aria-label={isDark ? 'Light theme' : 'Dark theme'} onClick={toggleTheme}>
        <Icon name={isDark ? 'sun' : 'moon'} />
      </button>
      <button class="quiet" aria-label="Log out" title="Log out" hidden={methods.length === 0} onClick={leave}>
        <Icon name="exit" />
      </button>
    </header>
    <main tabIndex={-1}>
      {!isConnected && <ConnectionBanner />}
      {mode === 'cluster' && pathname === '/ui/' && <NamespacePrompt />}
      <Boundary reset={`${pathname}?${searchParams.get('tab')}`}>{children}</Boundary>
    </main>
    <Toasts />
  </div>;
}

function leave(): void {
  if (mayLeave()) {
    unfinished.clear(); // Otherwise the browser would ask again.
    logOut().catch((cause: unknown) => toast(asError(cause).message, 'bad'));
  }
}
