// Writes a ConfigMap with the JavaScript client, follows it with an informer, and prints what the informer hears.
import { AppsV1Api, CoreV1Api, KubeConfig, makeInformer } from '@kubernetes/client-node';

const config = new KubeConfig();
config.loadFromFile(process.argv[2]);
const core = config.makeApiClient(CoreV1Api);
const namespace = 'default';

const heard = [];
let wake = () => {};
const informer = makeInformer(config, `/api/v1/namespaces/${namespace}/configmaps`,
  () => core.listNamespacedConfigMap({ namespace }));
for (const event of ['add', 'update', 'delete']) {
  informer.on(event, (map) => {
    if (map.metadata.name === 'script') heard.push(`${event} ${map.data.value}`);
    wake();
  });
}
informer.on('error', (error) => {
  console.error(error);
  process.exit(1);
});
await informer.start();

async function until(count) {
  while (heard.length < count) await new Promise((resolve) => { wake = resolve; });
}

await core.createNamespacedConfigMap({ namespace, body: { metadata: { name: 'script' }, data: { value: '1' } } });
await until(1);
const map = await core.readNamespacedConfigMap({ name: 'script', namespace });
map.data.value = '2';
await core.replaceNamespacedConfigMap({ name: 'script', namespace, body: map });
await until(2);
await core.deleteNamespacedConfigMap({ name: 'script', namespace });
await until(3);
const refused = await config.makeApiClient(AppsV1Api).readNamespacedDeployment({ name: 'none', namespace })
  .catch((error) => error);
console.log(heard.join(', '));
console.log(refused.code);
process.exit(0);
