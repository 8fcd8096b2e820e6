import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { hasKubectl, ServedKubectl } from './served-kubectl.ts';

describe.skipIf(!hasKubectl)('a real kubectl', () => {
  let kubectl: ServedKubectl;
  const k = (line: string, input?: string): Promise<string> => kubectl.run(line.split(' '), input);

  beforeAll(async () => {
    kubectl = await ServedKubectl.start('--nodes', '1');
  });

  afterAll(async () => {
    await kubectl.close();
    expect(kubectl.crashes).toEqual([]);
  });

  test('says zeros, empty texts and false, and they arrive', async () => {
    await k('create pdb calm --selector=app=web --max-unavailable=0');
    await k('create pdb bold --selector=app=web --min-available=0');
    expect(await k('get pdb bold calm -o jsonpath={.items[*].spec}')).toBe(
      '{"minAvailable":0,"selector":{"matchLabels":{"app":"web"}}} {"maxUnavailable":0,"selector":{"matchLabels":{"app":"web"}}}',
    );
    await k('create configmap box --from-literal=empty=');
    expect(await k('get configmap box -o jsonpath={.data}')).toBe('{"empty":""}');
    await k('create priorityclass nothing --value=0');
    expect(await k('get priorityclass nothing -o jsonpath={.value}')).toBe('0');
    await k('create secret generic bound');
    const uid = await k('get secret bound -o jsonpath={.metadata.uid}');
    const bound = 'create token default --bound-object-kind=Secret --bound-object-name=bound --bound-object-uid';
    expect(await k(`${bound}=${uid}`)).toMatch(/^ey/);
    expect(await k(`${bound}=another`)).toContain('the UID in the bound object reference (another) does not match');
  });

  test('gets texts that look like instants back as they were written', async () => {
    const manifest = `apiVersion: v1
kind: ConfigMap
metadata: {name: launch, annotations: {planned: "2025-01-01T00:00:10Z"}}
data: {opens: "2025-01-01T00:00:00Z", closes: "2025-01-01T18:30:00Z", other: "2025-01-03T00:00:00Z"}
`;
    expect(await k('apply -f -', manifest)).toBe('configmap/launch created\n');
    expect(JSON.parse(await k('get configmap launch -o jsonpath={.data}'))).toEqual({
      opens: '2025-01-01T00:00:00Z',
      closes: '2025-01-01T18:30:00Z',
      other: '2025-01-03T00:00:00Z',
    });
    expect(await k('get configmap launch -o jsonpath={.metadata.annotations.planned}')).toBe('2025-01-01T00:00:10Z');
    expect(await k('apply -f -', manifest)).toBe('configmap/launch unchanged\n');
    expect(await k('diff -f -', manifest)).toBe('');
  });

  test('sees when things happened by the clock on its own wall', async () => {
    const age = Date.now() - Date.parse(await k('get configmap launch -o jsonpath={.metadata.creationTimestamp}'));
    expect(age).toBeGreaterThanOrEqual(0);
    expect(age).toBeLessThan(600_000);
  });
});
