import type {BrowserContext, Page} from '@playwright/test';

/** If a view rendered this as markup, the guard would see an element with the id "injected", or a dialog. */
export const MARKUP = '<img id=injected src=x onerror=alert(1)><script>alert(2)</script>';

/** Records what the console must never do, in every page of a browser context. */
export async function guard(context: BrowserContext, origin: string, violations: string[]): Promise<void> {
  const checkHost = (url: string): void => {
    if (/^(http|ws)/.test(url) && new URL(url).host !== new URL(origin).host) {
      violations.push(`request to another host: ${url}`);
    }
  };
  context.on('request', request => checkHost(request.url()));
  context.on('weberror', failure => violations.push(`uncaught error: ${failure.error().stack}`));
  context.on('page', page => {
    page.on('websocket', socket => checkHost(socket.url()));
    guardDialogs(page, violations);
  });
  await context.exposeFunction('reportViolation', (text: string) => void violations.push(text));
  await context.addInitScript(() => {
    const report = (window as unknown as {reportViolation: (text: string) => void}).reportViolation;
    addEventListener('securitypolicyviolation', ({violatedDirective, blockedURI, sourceFile, lineNumber}) =>
      report(`CSP violation: ${violatedDirective} blocked ${blockedURI} at ${sourceFile}:${lineNumber}`));
    new MutationObserver(() => {
      if (document.getElementById('injected')) {
        report(`markup was rendered at ${location.href}`);
      }
    }).observe(document, {childList: true, subtree: true});
  });
}

/** The console asks for confirmations, but never shows an alert. A test's own listener answers a confirmation. */
function guardDialogs(page: Page, violations: string[]): void {
  page.on('dialog', dialog => {
    if (dialog.type() === 'alert') {
      violations.push(`alert: ${dialog.message()}`);
    }
    // This runs after the other listeners, and fails if one of them has answered.
    setImmediate(() => void (dialog.type() === 'beforeunload' ? dialog.accept() : dialog.dismiss()).catch(() => {}));
  });
}
