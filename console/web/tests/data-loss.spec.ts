import type {Locator, Page} from '@playwright/test';
import {button} from './editing';
import {busyboxSpec, expect, test} from './fixtures';

const SPEC = {accessModes: ['ReadWriteOnce'], storageClassName: 'local', resources: {requests: {storage: '1Mi'}}};

function claim(name: string, volumeName?: string): object {
  return {apiVersion: 'v1', kind: 'PersistentVolumeClaim', metadata: {name}, spec: {...SPEC, volumeName}};
}

/** Only the page sees these volumes, so nothing has to provision or back them up. The first has a backup. */
async function showVolumes(page: Page, namespace: string): Promise<void> {
  const items = [['lost', 'Delete', 'data-db-0'], ['kept', 'Retain', 'archive']].map(([name, policy, claimName]) => ({
    metadata: {name, annotations: {'pv.kubernetes.io/provisioned-by': 'local.keelson.dev'}}, status: {phase: 'Bound'},
    spec: {persistentVolumeReclaimPolicy: policy, claimRef: {namespace, name: claimName}},
  }));
  await page.route(/v1\/persistentvolumes(\?resourceVersion=0)?$/, route => route.fulfill({json: {items}}));
  for (const json of items) {
    await page.route(`**/v1/persistentvolumes/${json.metadata.name}`, route => route.fulfill({json}));
  }
  const record = JSON.stringify({copies: [{time: new Date(Date.now() - 5.5 * 3_600_000).toISOString()}]});
  await page.route(/configmaps\?.*volume-backups/,
    route => route.fulfill({json: {items: [{metadata: {name: 'keelson-volume-lost'}, data: {record}}]}}));
}

async function warningOf(page: Page, path: string): Promise<Locator> {
  await page.goto(`/ui/r/${path}`);
  await button(page, 'Delete').click();
  return page.getByRole('dialog').getByRole('alert');
}

test('deleting a selection of claims says what becomes of the data of each', async ({page, namespace, apply}) => {
  await apply(claim('data-db-0', 'lost'), claim('archive', 'kept'), claim('unused'));
  await showVolumes(page, namespace);
  await page.goto(`/ui/r/core/persistentvolumeclaims?namespace=${namespace}`);
  await expect(page.locator('td[data-label="Last Backup"]')).toHaveText(['Never', '5h', '–']);
  await page.getByLabel('Select all').check();
  await button(page, 'Delete').click();
  const dialog = page.getByRole('dialog');
  await expect(dialog.getByRole('alert')).toContainText(/data-db-0 is deleted.*last backup was 5h ago/);
  await expect(dialog.getByRole('status')).toContainText(/archive stays in volume kept.*unused has no volume/);
  await expect(button(dialog, 'Delete')).toBeDisabled();
  await dialog.getByLabel('to confirm').fill('delete');
  await button(dialog, 'Delete').click();
  await expect(page.getByText('No PersistentVolumeClaims')).toBeVisible();
  await expect(dialog).toContainText('Deleted 3 of 3.');
});

test('a reclaim policy that cannot be read counts as a loss', async ({page, namespace, apply}) => {
  await apply(claim('data', 'hidden'));
  const path = `core/persistentvolumeclaims/data?namespace=${namespace}`;
  await page.route(/v1\/persistentvolumes\//, route => route.fulfill({status: 403}));
  await expect(await warningOf(page, path)).toContainText('probably deleted: its class local');
  await page.route(/v1\/storageclasses\//, route => route.fulfill({status: 403}));
  await expect(await warningOf(page, path)).toContainText('may be deleted');
  await expect(button(page.getByRole('dialog'), 'Delete')).toBeDisabled();
});

test('a namespace and a StatefulSet name the claims that go with them', async ({page, namespace, apply}) => {
  const labels = {app: 'db'};
  await apply(claim('data-db-0', 'lost'), claim('data-db-other-0', 'lost'), {
    apiVersion: 'apps/v1', kind: 'StatefulSet', metadata: {name: 'db'},
    spec: {
      selector: {matchLabels: labels}, template: {metadata: {labels}, spec: busyboxSpec({main: 'true'})},
      volumeClaimTemplates: [{metadata: {name: 'data'}, spec: SPEC}],
      persistentVolumeClaimRetentionPolicy: {whenDeleted: 'Delete', whenScaled: 'Delete'},
    },
  });
  await showVolumes(page, namespace);
  await expect(await warningOf(page, `core/namespaces/${namespace}`)).toContainText(/Everything.*db-0.*db-other-0/);
  const warning = await warningOf(page, `apps/statefulsets/db?namespace=${namespace}`);
  await expect(warning).toContainText('data-db-0 is deleted');
  await expect(warning).not.toContainText('db-other');
  await button(page, 'Cancel').click();
  await expect(page.locator('main dialog')).toHaveCount(0);
  await button(page, 'Scale').click();
  await page.getByRole('dialog').getByLabel('Replicas').fill('0');
  await expect(warning).toContainText('The claims of the removed pods are deleted');
});

test('deleting a volume or a CustomResourceDefinition warns', async ({page, namespace, apply, kubectl}) => {
  const group = `${namespace}.example.com`;
  const name = `notes.${group}`;
  try {
    await apply({
      apiVersion: 'v1', kind: 'PersistentVolume', metadata: {name},
      spec: {
        accessModes: SPEC.accessModes, capacity: {storage: '1Mi'}, storageClassName: namespace,
        persistentVolumeReclaimPolicy: 'Delete', csi: {driver: group, volumeHandle: name},
      },
    }, {
      apiVersion: 'apiextensions.k8s.io/v1', kind: 'CustomResourceDefinition', metadata: {name},
      spec: {
        group, scope: 'Namespaced', names: {kind: 'Note', plural: 'notes'},
        versions: [{name: 'v1', served: true, storage: true, schema: {openAPIV3Schema: {type: 'object'}}}],
      },
    });
    await expect(await warningOf(page, `core/persistentvolumes/${name}`)).toContainText(`${name} is lost`);
    await expect(await warningOf(page, `apiextensions.k8s.io/customresourcedefinitions/${name}`))
      .toContainText('in every namespace');
  } finally {
    await kubectl('delete', 'persistentvolume,customresourcedefinition', name, '--ignore-not-found', '--wait=false');
  }
});
