import type {Page, Request} from '@playwright/test';
import {expect} from './fixtures';

/**
 * An action is also absent while its permission review runs. The returned function waits until the page has rendered
 * the answers to the review of a verb on a resource, and to all other reviews so far.
 */
export function trackReviews(page: Page): (verb: string, resource: string) => Promise<void> {
  const running = new Set<Request>();
  const answered = new Set<string>();
  page.on('request', request => void (request.url().endsWith('/selfsubjectaccessreviews') && running.add(request)));
  // A new document abandons the requests of the old one.
  page.on('request', request => void (request.isNavigationRequest() && running.clear()));
  page.on('requestfailed', request => running.delete(request));
  page.on('requestfinished', request => {
    if (running.delete(request)) {
      const {spec} = request.postDataJSON() as {spec: {resourceAttributes?: {verb: string; resource: string}}};
      answered.add(`${spec.resourceAttributes?.verb} ${spec.resourceAttributes?.resource}`);
    }
  });
  return async (verb, resource) => {
    await expect.poll(() => running.size ? [] : [...answered]).toContain(`${verb} ${resource}`);
    await page.evaluate(() => new Promise(resolve => requestAnimationFrame(() => requestAnimationFrame(resolve))));
  };
}
