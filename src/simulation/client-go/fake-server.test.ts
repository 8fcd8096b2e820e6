import { expect, test } from 'vitest';
import { FakeServer, pod } from '../../../tests/harness/fake-server.ts';
import { notFound } from '../apimachinery/status.ts';

test('a client answers the body, a Status of failure, or a lost connection with code 0', () => {
  const server = new FakeServer();
  const answers: unknown[] = [];
  server.client(function* (client) {
    const door = client.resource({ group: '', version: 'v1', resource: 'pods', namespaced: true });
    answers.push(yield* door.create(pod('web', '')));
    server.refuse = () => notFound('', 'pods', 'web');
    answers.push(yield* door.get('default', 'web'));
    server.actor.crash();
    answers.push(yield* door.get('default', 'web'));
  });
  server.run(1);
  expect(answers).toMatchObject([
    { metadata: { name: 'web' } },
    { code: 404, message: 'pods "web" not found' },
    { code: 0, message: 'connection refused' },
  ]);
  expect(server.requests[0].request).toMatchObject({
    verb: 'create',
    group: '',
    version: 'v1',
    resource: 'pods',
    namespace: 'default',
    user: 'system:test',
    userAgent: 'test',
  });
});
