import { expect, test } from 'vitest';
import { projectable } from '../../../protocol/commands/projectable.ts';
import { actionText } from './action-text.ts';

const typed = (input: string): string => actionText({ type: 'terminal', terminal: 'page', input: `${input}\n` });

test.each([
  'kubectl create secret generic db --from-literal=p=hunter2 --from-literal q=hunter2',
  'kubectl create secret generic db --from-literal="p=my hunter2" --from-literal=q=\'my hunter2\'',
  `kubectl create secret generic db --from-literal=p="${'hunter2 '.repeat(40)}"`,
  'kubectl create secret docker-registry r --docker-password hunter2',
  'kubectl patch secret db -p \'{"data": {"p": "hunter2"}}\'',
  'kubectl patch -p \'{"data": {"p": "hunter2"}}\' secret db',
  'kubectl run db --image=postgres --env=A=hunter2',
  'kubectl set env deploy/db POSTGRES_PASSWORD=hunter2 A=hunter2',
  'kubectl --token=hunter2 get pods',
  'kubectl exec db -- mysql -uroot -phunter2',
  'kubectl exec db -- psql postgres://me:hunter2@db -c "alter user me password \'hunter2\'"',
  'curl -u me:hunter2 -H "Authorization: Bearer hunter2" web',
  'echo -n hunter2 | base64',
  'base64 <<< hunter2',
  'kubectl run cache --image=redis -- redis-server --requirepass hunter2',
  'export A=hunter2',
  'kubectl apply -f - <<EOF\ndata: {p: hunter2}\nkind: Secret\nEOF',
])('the secret value is hidden in: %s', (line) => {
  const text = typed(line);
  expect(text).not.toContain('hunter2');
  expect(text.split(' ')[0]).toBe(line.split(' ')[0]);
  expect(projectable(text)).toBe(text);
});

test('manifests, edits and input to a program are left out', () => {
  const manifest = 'data: {p: hunter2}';
  expect(actionText({ type: 'apply', manifest })).toBe('kubectl apply -f - …');
  expect(actionText({ type: 'terminal', terminal: 'page', input: 'hunter2\n' }, true)).toBe('•••');
});

test.each([
  'kubectl get secret db -o yaml',
  'kubectl create deployment web --image=nginx:1.27 --replicas=3',
  'kubectl label pod web app=shop',
])('%s is shown as it is', (line) => expect(typed(line)).toBe(line));
