import { fireEvent, screen, within } from '@testing-library/react';
import { test } from 'vitest';
import { openApp } from '../harness/app.tsx';
import { click, find, inspector, press, region, shows } from '../harness/app/find.ts';
import { select } from '../harness/app/select.ts';

test('traffic to a Service appears on the stage and in Metrics, and Requests says what created the Service', async () => {
  const app = await openApp();
  await app.command({ type: 'speed', speed: 100 });
  await app.command({ type: 'kubectl', line: 'create deployment web --image=nginx --replicas=2' });
  await app.command({ type: 'kubectl', line: 'expose deployment web --port=80' });
  await click('tab', 'Build');
  await press('Traffic');
  await select('[role=group][aria-label=Users]', '20 per secondAll answered');
  await app.command({ type: 'speed', speed: 10 });

  await click('tab', 'Metrics');
  const panels = await region('Panels');
  await find('img', /^default\/web:80: Last second: 20 succeeded/, panels);
  await find('img', /^node-1 CPU: \d+m/, panels);
  await within(panels).findAllByRole('img', { name: /^default\/web-\S+ memory: \d/ });
  await press('Open the Capacity view', panels);
  await find('figure', 'Capacity view');

  await app.command({ type: 'pause' });
  await app.user.click(screen.getAllByRole('tab', { name: 'Requests' })[0]);
  fireEvent.change(await find('searchbox', 'Filter requests'), { target: { value: 'create services' } });
  await app.user.click(within(await find('row', /create\s*services\s*default\/web\s*201/, panels)).getByRole('button'));
  await shows('kubectl expose deployment web', await find('complementary', 'What caused this request'));
  await find('heading', 'web', await inspector());
});
