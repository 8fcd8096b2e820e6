import { EditorView } from '@codemirror/view';
import { act, fireEvent, screen, waitFor, within } from '@testing-library/react';
import { expect, test } from 'vitest';
import { type App, openApp } from '../../../../tests/harness/app.tsx';
import { click, find, press, region, shows } from '../../../../tests/harness/app/find.ts';
import { offer } from '../../../../tests/harness/app/offers.ts';
import { openTerminal, typeKeys } from '../../../../tests/harness/app/terminal.ts';
import { folderEntry } from '../../../../tests/harness/folder-entry.ts';
import { createBackup } from '../../../app/shell/sessions/backup-file.ts';
import { store } from '../../../app/state/index.ts';
import { ownFiles, replaceFiles } from '../page/editor/files.ts';
import { runState } from '../page/editor/run.ts';
import { yamlPanel } from '../page/open.ts';
import { openImport } from '../page/open-import.ts';
import { core, deployment, job, joined, service } from './manifests.ts';

const editor = (): EditorView => EditorView.findFromDOM(document.querySelector('.own-yaml__file:not([hidden])')!)!;
const text = (): string => editor().state.doc.toString();
const marked = (look: string): string[] =>
  [...document.querySelectorAll(`.own-yaml__line--${look}`)].map((line) => line.textContent.trim());

function replace(old: string, insert: string, userEvent = 'input.type'): void {
  const from = text().indexOf(old);
  editor().dispatch({ changes: { from, to: from + old.length, insert }, userEvent });
}

async function paste(yaml: string): Promise<void> {
  replace(text(), yaml, 'input.paste');
  await waitFor(() => expect(document.querySelector('.yaml-verdict')).toHaveAttribute('aria-busy', 'true'));
}

async function leadsWith(headline: string): Promise<HTMLElement> {
  await waitFor(() => expect(document.querySelector('.yaml-verdict[aria-busy=false] h2')).toHaveTextContent(headline));
  return region('Verdict');
}

async function open(yaml?: string): Promise<App> {
  const app = await openApp();
  await offer('Try your own YAML');
  await find('textbox', 'Your YAML');
  if (yaml) await paste(yaml);
  return app;
}

/** Everything that is stored, apart from the tab's own copy of the editor's text. */
async function everythingStored(app: App): Promise<string> {
  const inTab = Object.entries(sessionStorage).filter(([key]) => key !== 'kubeglass.own-yaml.typed');
  return JSON.stringify([localStorage, inTab, history.state, await app.finish(createBackup(store().session.saved))]);
}

const asksBeforeClosing = (): boolean => !dispatchEvent(new Event('beforeunload', { cancelable: true }));

async function reopen(app: App, where: 'same tab' | 'new tab'): Promise<void> {
  await app.revisit('', where);
  if (!document.querySelector('.own-yaml')) yamlPanel.setState('open');
  await find('textbox', 'Your YAML');
}

test('a pasted mistake leads the verdict on its line, and Run again tests the fix and keeps a changed cluster', async () => {
  const app = await open(joined(deployment('resources:\nrequests: {cpu: 1}'), service));
  const verdict = await leadsWith('The Deployment web was rejected.');
  await app.wait(1_000);
  expect(verdict).toHaveTextContent(/Line 18.*one level deeper, under resources/);
  expect(verdict).not.toHaveTextContent(/selector|no endpoints/);
  expect(marked('bad')).toEqual(['requests: {cpu: 1}']);
  replace('requests', '  requests');
  await shows('The text has changed since this run', verdict);
  expect(marked('bad')).toEqual([]);
  await app.command({ type: 'kubectl', line: 'create configmap mine' });
  await press('Run again');
  await shows(/Not tested.*acme\/web:1/, await leadsWith('Your pod is Ready.'));
  const sessions = async () => (await app.finish(createBackup(store().session.saved))).sessions;
  expect(await sessions()).toHaveLength(2);
  expect(document.querySelectorAll('.notice')).toHaveLength(1);
  await press('Undo', document.querySelector<HTMLElement>('.notices')!);
  await leadsWith('was rejected');
  expect(store().world.object('configmaps/default/mine')).toBeDefined();
  expect(await sessions()).toHaveLength(2);
});

test('a run replaces the session of an unchanged one', async () => {
  const app = await open(joined(deployment('resources:\nrequests: {cpu: 1}'), service));
  await leadsWith('was rejected');
  replace('requests', '  requests');
  await press('Run again');
  await leadsWith('Your pod is Ready.');
  expect((await app.finish(createBackup(store().session.saved))).sessions).toHaveLength(1);
});

test("a Secret's value stays in its tab, and another tab says so and keeps the rejection", async () => {
  const app = await open(
    joined(core('Secret', 'login', 'data: {pw: hunter2-x} # mine'), deployment('args: [hunter2-x]')),
  );
  expect(await leadsWith('The Secret login was rejected.')).not.toHaveTextContent('hunter2');
  expect(text()).toContain('hunter2');
  replace('-x}', '-x');
  await shows('Not saved');
  expect(await everythingStored(app)).toMatch(/^(?!.*hunter2).*placeholder-not-base64/);
  await reopen(app, 'new tab');
  await leadsWith('The Secret login was rejected.');
  await shows(/Secret values were replaced.*Your last text wasn't saved/);
  expect(marked('bad')).toEqual(['data: {pw: placeholder-not-base64} # mine']);
  await press('Close the editor');
  await shows('The Secret login was rejected.Back to your YAML');
});

const WITH_SECRET = `# Mine\n${joined(core('Secret', 'login', 'stringData: {pw: hunter2-x} # why'), deployment())}`;

test('a reload keeps a text with a Secret exactly, and another tab gets it with a placeholder', async () => {
  const app = await open(WITH_SECRET);
  await leadsWith('Your pod is Ready.');
  expect(asksBeforeClosing()).toBe(false);
  await reopen(app, 'same tab');
  expect(text()).toBe(WITH_SECRET);
  expect(await leadsWith('Your pod is Ready.')).not.toHaveTextContent('The text has changed');
  expect(document.querySelector('.own-yaml__note')).toBeNull();
  expect(await everythingStored(app)).not.toContain('hunter2');
  await reopen(app, 'new tab');
  expect(text()).toBe(WITH_SECRET.replace('hunter2-x', 'placeholder'));
});

test('an invalid text with a Secret survives a reload, and the page asks before it closes until the text is valid', async () => {
  const app = await open(WITH_SECRET);
  await leadsWith('Your pod is Ready.');
  replace('acme/web:1', 'acme/web:1\n          ports: [');
  const typed = text();
  expect(asksBeforeClosing()).toBe(true);
  await reopen(app, 'same tab');
  expect(text()).toBe(typed);
  await shows('Not saved for your next visit');
  expect(await everythingStored(app)).not.toContain('hunter2');
  expect(asksBeforeClosing()).toBe(true);
  replace('ports: [', 'ports: []');
  expect(asksBeforeClosing()).toBe(false);
});

test('an invalid text without a Secret is saved for the next visit', async () => {
  const typed = `# Mine\n${deployment('ports: [')}`;
  const app = await open(typed);
  await leadsWith("can't be read");
  expect(asksBeforeClosing()).toBe(false);
  await reopen(app, 'new tab');
  expect(text()).toBe(typed);
  expect(document.querySelector('.own-yaml__note')).toBeNull();
});

test('a text that is too large to save survives a reload, and the page asks before it closes, also without the editor', async () => {
  const app = await open();
  const files = [{ path: 'app.yaml', text: `# ${'x'.repeat(1_000_000)}` }];
  act(() => replaceFiles({ files }));
  await app.revisit('', 'same tab');
  expect(ownFiles.getState().files[0].text.length).toBe(files[0].text.length);
  act(() => yamlPanel.setState(undefined));
  expect(asksBeforeClosing()).toBe(true);
});

test("a reloaded tab keeps its own text, and makes another tab's an earlier draft before it overwrites that", async () => {
  const app = await open(service);
  await app.wait(1_000);
  localStorage.setItem('kubeglass.own-yaml', '# Theirs');
  await reopen(app, 'same tab');
  expect(text()).toBe(service);
  replace('80', '81');
  await app.wait(1_000);
  replace('81', '82');
  await app.wait(1_000);
  const earlier = Object.entries(localStorage).filter(([key]) => key.includes('earlier'));
  expect(earlier.map(([, value]) => value)).toEqual(['# Theirs']);
});

test('Run again keeps a call that was added by hand, and takes the rest of the behavior from the files', async () => {
  const app = await open(joined(deployment('ports: [{containerPort: 80}]'), service));
  await leadsWith('Your pod is Ready.');
  const inForce = (): unknown =>
    store()
      .session.file.commands.flatMap(({ command }) => (command.type === 'behavior' ? command.behaviors : []))
      .at(-1);
  const own = { workload: 'default/web', image: 'acme/web', calls: [{ address: 'http://cart' }] };
  await app.command({ type: 'behavior', behaviors: [{ ...own, port: 80 }] });
  replace('containerPort: 80', 'containerPort: 81');
  replace('port: 80', 'port: 81');
  for (const _ of [1, 2]) {
    const before = runState.getState().last;
    await press('Run again');
    await waitFor(() => expect(runState.getState().last).not.toBe(before));
    expect(inForce()).toEqual({ ...own, port: 81 });
    await shows('cart', await region('Verdict'));
    await reopen(app, 'same tab');
  }
  await paste(job('[date]'));
  await leadsWith('The Job count finished successfully.');
  expect(inForce()).toBeUndefined();
});

test('a corrected file cures the running cluster, and an immutable field leads to a fresh one', async () => {
  const app = await open(joined(deployment(), service.replace('{app: web}', '{name: web}')));
  await leadsWith('Every request fails: the selector of the Service web matches no pod.');
  expect(await app.command({ type: 'apply', manifest: joined(deployment(), service) })).toMatchObject({ stderr: '' });
  await app.advanceBy(20_000);
  await shows('You applied: Service web.', await leadsWith('Your pod is Ready.'));
  await app.command({ type: 'play' });
  const renamed = joined(deployment(), service).replaceAll('app: web', 'app: site');
  await app.command({ type: 'apply', manifest: renamed });
  await press('Add the changes and run again', await leadsWith("can't be applied to the running cluster"));
  await leadsWith('Your pod is Ready.');
  expect(text()).toBe(renamed);
  await openTerminal(app);
  await typeKeys('kubectl create deploy web --image=a --dry-run=client -o yaml | kubectl apply -f -\n');
  await shows('select Run again', await leadsWith("can't be applied to the running cluster"));
});

test('a rejection ends when the corrected object is applied', async () => {
  const app = await open(joined(deployment().replace('apps/v1', 'apps/v1beta1'), service));
  await leadsWith('The Deployment web was rejected.');
  await app.command({ type: 'apply', manifest: deployment() });
  await app.advanceBy(40_000);
  await leadsWith('Your pod is Ready.');
});

test('what was added is listed, and can be left out', async () => {
  await open(deployment('envFrom: [{configMapRef: {name: settings}}]'));
  await press('Run without it', await leadsWith('after Kubeglass added 1 missing thing'));
  await press('Add it again', await leadsWith("can't start: the Deployment web needs the ConfigMap settings"));
  await leadsWith('It runs');
  await paste(deployment('', 'nodeName: minikube'));
  await leadsWith('needs the node minikube');
});

test('a Job says how it ended, after its pod or the Job itself is gone', async () => {
  await open(job('["echo hi"]'));
  await shows(
    /backoffLimit of 1.*executable file not found/,
    await leadsWith('A Job failed: the Job count runs a script without a shell.'),
  );
  expect(store().world.ownPods.count('')).toBe(0);
  await press('Close the editor');
  await find('heading', 'The Job count failed.');
  expect(document.querySelector('.own-yaml__link')).toHaveTextContent(/^Back to your YAML$/);
  await press('Back to your YAML');
  await find('textbox', 'Your YAML');
  await paste(job('[echo, hi]', 'ttlSecondsAfterFinished: 0'));
  await leadsWith('The Job count finished successfully.');
  expect(store().world.object('jobs/default/count')).toBeUndefined();
});

test('the examples do what their names say, and their files are linked to the picture', async () => {
  await open();
  await press('Pods that never start');
  await press('pages.yaml, line 4', await leadsWith('needs the ConfigMap blog-page,'));
  await waitFor(() => expect(text()).toContain('index.html'));
  store()
    .selection.getState()
    .select({
      kind: 'object',
      key: store()
        .world.byResource.keys('pods')
        .find((key) => key.includes('blog'))!,
    });
  await waitFor(() => expect(marked('selected')).toContain('kind: Deployment'));
  editor().dispatch({ selection: { anchor: text().indexOf('NodePort') } });
  expect(store().selection.getState().selected?.key).toBe('services/default/blog');
  expect(await find('group', 'Service blog')).toHaveClass('is-linked');
  for (const [name, headline] of [
    ['Requests that fail', 'Every request fails: the Service docs uses the wrong targetPort.'],
    ['A website that works', 'Both pods are Ready'],
  ] as const) {
    await press('Files');
    await click('menuitem', name);
    await leadsWith(headline);
  }
  expect(Object.keys(localStorage).filter((key) => key.includes('earlier'))).toEqual([]);
});

test("a kustomization shows its output read-only, and Undo brings back text that couldn't be saved", async () => {
  const app = await open('data: [');
  await shows('still shows the previous cluster', await leadsWith("can't be read"));
  const kustomization = 'resources: [web.yaml]\nnamePrefix: a-\nsecretGenerator: [{name: s, literals: [pw=hunter2]}]';
  await app.finish(openImport([folderEntry('k8s', { 'kustomization.yaml': kustomization, 'web.yaml': deployment() })]));
  await leadsWith('Your pod is Ready.');
  expect([editor().state.readOnly, text()]).toEqual([true, expect.stringContaining('name: a-web')]);
  expect(within(screen.getByRole('tablist', { name: 'Files' })).getAllByRole('tab')).toHaveLength(1);
  await app.wait(1_000);
  expect(await everythingStored(app)).not.toMatch(/hunter2|aHVudGVy/);
  await press('Undo', document.querySelector<HTMLElement>('.notices')!);
  await waitFor(() => expect(text()).toBe('data: ['));
});

test('a failure that Kubeglass may have caused offers a stand-in, and the drill gets only stand-ins', async () => {
  await open(deployment("command: [nc, -zv, db.rds.amazonaws.com, '5432']", '', 'busybox'));
  await press('Use a stand-in for busybox');
  await shows('1 pod runs a stand-in: a simple program that replaces your image');
  await press('Run failure drill', await leadsWith('Your pod is Ready.'));
  await region('Failure drill');
  await shows('The drill assumes that your app works');
  expect(store().session.file.commands.map(({ command }) => command.type)).toEqual(['stand-in', 'import']);
});

test('what a simulated image lacks is no failure, and is folded under Not tested', async () => {
  await open(deployment("command: [python, -c, 'import asyncio']\nenv: [{name: AD_HOST, value: ads}]", '', 'python'));
  const verdict = await leadsWith('Your pod is Ready.');
  await shows(/Not tested \(\d\).*The address ads.*The real python.*asyncio/, verdict);
  expect(verdict.querySelector('details')!.open).toBe(false);
});

test('a failure inside an imitated server may be a limit of Kubeglass', async () => {
  await open(deployment('args: [/missing.conf]', '', 'redis'));
  await shows('This may be a limit of Kubeglass', await leadsWith('keeps crashing'));
});

test('a late liveness probe is waited for, and its restart stays in the verdict', async () => {
  const app = await open(deployment('livenessProbe: {httpGet: {port: 81}, initialDelaySeconds: 200}', '', 'nginx'));
  await leadsWith('keeps restarting: the liveness probe uses the wrong port');
  await app.advanceBy(100_000);
  await shows('Liveness probe failed', await leadsWith('keeps restarting'));
});

test("a wrong key or namespace isn't blamed on something else, and a CronJob can be tested at once", async () => {
  await open(
    joined(
      deployment('env: [{name: A, valueFrom: {secretKeyRef: {name: s, key: Pass}}}]'),
      core('Secret', 's', 'data: {pass: YWJjCg==}'),
    ),
  );
  await shows(
    /Pass \(line 17\), and the Secret has only pass \(line 22\).*ends with a line break/,
    await leadsWith('has no key Pass'),
  );
  await paste(joined(deployment(), service.replace('name: web', '$&, namespace: dev')));
  await shows('the pods with its labels are in default', await leadsWith('are in different namespaces'));
  await paste(
    job('[date]')
      .replace('Job', 'CronJob')
      .replace(
        /^spec:[^]*/m,
        (spec) => `spec:\n  schedule: 0 0 29 2 *\n  jobTemplate:\n${spec.replace(/^/gm, '    ')}`,
      ),
  );
  await press('Test it now');
  await leadsWith('The Job count-0 finished successfully.');
});

test('an added Ingress joins the files, each of its paths is checked, and a fix by command is told from one in the text', async () => {
  const app = await open(joined(deployment(), service));
  await leadsWith('Your pod is Ready.');
  const path = (at: string, name: string): string =>
    `{path: ${at}, pathType: Prefix, backend: {service: {name: ${name}, port: {number: 81}}}}`;
  const ingress = core(
    'Ingress',
    'in',
    `spec: {rules: [{http: {paths: [${path('/', 'web')}, ${path('/a', 'api')}]}}]}`,
  );
  await press('Files');
  await click('menuitem', 'Add files to these…');
  await app.wait(1_000);
  const files = [new File([ingress.replace('v1', 'networking.k8s.io/v1')], 'in.yaml')];
  fireEvent.change(document.querySelector('.own-yaml input')!, { target: { files } });
  const verdict = await leadsWith('the Ingress uses the wrong port');
  await app.wait(1_000);
  expect(verdict).toHaveTextContent(/which has only 80 \(app.yaml, line 21\).*needs the Service api/);
  expect(verdict).not.toHaveTextContent("isn't clear");
  await openTerminal(app);
  await typeKeys('kubectl apply -f in.yaml\n');
  await find('button', 'Copy to the terminal', await leadsWith('in.yaml is only in this editor'));
  await typeKeys('kubectl scale deploy web --replicas=2\n');
  await shows('The next run keeps only what is in the files.', verdict);
});

test('a fix is tested before it is offered, changes only its value, and can be undone', async () => {
  const yaml = joined(deployment(), service.replace('{app: web}', '{app: wbe}').replace(/\n$/, ' # mine\n'));
  await open(yaml);
  const verdict = await leadsWith('matches no pod');
  await shows(/Change wbe to web.*Tested on a copy: (\d+) of \1 requests succeed.*Label the pods app=wbe/, verdict);
  expect([text(), marked('wait')]).toEqual([yaml, ['app: web']]);
  await shows('app: wbe', await region('Stage'));
  replace('# mine', '# my own');
  await waitFor(() => expect(verdict).not.toHaveTextContent('Change wbe'));
  replace('# my own', '# mine');
  await press('Change wbe to web');
  await leadsWith('Your pod is Ready.');
  expect(text()).toBe(yaml.replace('wbe', 'web'));
  expect(marked('ok')).toHaveLength(1);
  expect(await region('Stage')).not.toHaveTextContent('wbe');
  await press('Undo', verdict);
  await leadsWith('matches no pod');
  expect(text()).toBe(yaml);
  await press('Label the pods app=wbe');
  await leadsWith('Your pod is Ready.');
  fireEvent.keyDown(document.activeElement!, { key: 'z', ctrlKey: true });
  await leadsWith('matches no pod');
});

test("a StatefulSet's pod that was evicted from a failed node stays in the verdict", async () => {
  const app = await open(deployment().replace('Deployment', 'StatefulSet'));
  await leadsWith('Your pod is Ready.');
  await app.command({
    type: 'fault',
    fault: 'power-off',
    target: store().world.object('pods/default/web-0')!.object.spec.nodeName,
  });
  await app.advanceTo((await app.state()).nowMs + 420_000);
  expect(await leadsWith("can't be replaced yet")).toHaveTextContent('Pods that are Ready: 0 of 1.');
});
