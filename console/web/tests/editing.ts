import type {Locator, Page} from '@playwright/test';
import {expect} from './fixtures';

export function editorOf(page: Page): Locator {
  return page.getByRole('textbox', {name: 'YAML'});
}

export function button(within: Page | Locator, name: string): Locator {
  return within.getByRole('button', {name, exact: true});
}

/** Uses the editor's own search, which also finds lines that are not rendered. */
export async function replaceText(page: Page, from: string, to: string): Promise<void> {
  await expect(button(page, 'Review changes')).toBeVisible();
  await editorOf(page).press('Control+f');
  await page.getByRole('textbox', {name: 'Find'}).fill(from);
  await page.getByRole('textbox', {name: 'Replace'}).fill(to);
  await page.keyboard.press('Tab');
  await button(page, 'replace all').click();
  await button(page, 'close').click();
}

/** Confirms the open dialog, and waits for it to close. */
export async function confirmDialog(page: Page, verb: string): Promise<void> {
  await button(page.getByRole('dialog'), verb).click();
  await expect(page.getByRole('dialog')).toBeHidden();
}
