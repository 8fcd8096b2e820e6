import { render, screen } from '@testing-library/react';
import { ReactFlowProvider } from '@xyflow/react';
import { expect, test } from 'vitest';
import { openStore } from '../../../../tests/harness/component.ts';
import { faultMenuItems } from '../../../app/kit/faults/menus.ts';
import { stormOf } from '../logic/draw.ts';
import { State } from '../../../app/panels/inspector/Explain.tsx';
import { TrafficInside } from '../../../app/kit/components/inside/TrafficInside.tsx';
import { possibleFaults } from '../../../app/kit/faults/index.ts';
import { translate } from '../../../app/i18n/index.ts';
import { buildChoices } from '../../../app/shell/palette/object-choices.ts';
import { BuildPanel } from '../../../app/shell/rail/BuildPanel.tsx';
import { DesiredState } from '../../../app/stage/desired-state/DesiredState.tsx';
import { picked } from '../../../app/kit/gestures/picked.ts';
import { MultiSelectBar } from '../../../app/stage/interactions/multi-select/MultiSelectBar.tsx';
import { Tray } from '../../../app/stage/interactions/Tray.tsx';
import { LayersContext } from '../../../app/stage/layers/layers.ts';

const S = 1_000_000;
const node = { kind: 'object', key: 'nodes/node-1' } as const;

/** How often the page offers each action, in a storm that lasts from 640 s to 1,240 s and with node-1 broken. */
async function offersAt(seconds: number, seed?: string) {
  const { store, until } = await openStore();
  const session = stormOf('2026-12-22');
  const faults = [{ fault: 'power-off' }, { fault: 'cut', peer: '*' }] as const;
  const commands = faults.map((fault) => ({
    atUs: (seconds - 1) * S,
    command: { type: 'fault', target: 'node-1', ...fault } as const,
  }));
  store.session.start(
    { ...session, seed: seed ?? session.seed, commands: [...session.commands, ...commands], playheadUs: seconds * S },
    { paused: true },
  );
  await until(() => store.world.get('machines', 'node-1')?.powered === false);
  // jsdom doesn't have this, and the selection's outline needs it.
  document.adoptedStyleSheets = [];
  picked.setState({ keys: [node.key] });
  render(
    <>
      <ReactFlowProvider initialWidth={1_000} initialHeight={600}>
        <Tray offer={undefined} ref={null} place={null} />
      </ReactFlowProvider>
      <MultiSelectBar />
      <State target={node} />
      <TrafficInside actor="users/traffic" />
      <BuildPanel />
      <LayersContext value={{ images: true }}>
        <DesiredState width={320} height={120} />
      </LayersContext>
    </>,
  );
  const buttons = (name: RegExp): number => screen.queryAllByRole('button', { name }).length;
  const palette = buildChoices(translate('palette'), translate('rail'));
  return {
    powerOnButtons: buttons(/^Power (it )?on$/),
    menuItems: faultMenuItems(node).filter(({ id }) => /^(power-on|heal) /.test(id)).length,
    repairs: new Set(possibleFaults('repair').map(({ fault }) => fault)).size,
    trafficButtons: buttons(
      new RegExp(`^(${translate('inside')('traffic.more')}|${translate('rail')('kinds.traffic')})$`),
    ),
    paletteTraffic: palette.filter(({ id }) => id === 'build traffic').length,
    imageFields: buttons(/hpa-example/),
  };
}

const restoring = { powerOnButtons: 3, menuItems: 2, repairs: 2 };
const everything = { ...restoring, trafficButtons: 2, paletteTraffic: 1, imageFields: 1 };
const nothing = { powerOnButtons: 0, menuItems: 0, repairs: 0, trafficButtons: 0, paletteTraffic: 0, imageFields: 0 };

test('before the storm, the player can restore a node but not change the traffic or the image', async () =>
  expect(await offersAt(60)).toEqual({ ...nothing, ...restoring }));

test(
  'during the storm, nothing that voids the result is offered',
  async () => expect(await offersAt(650)).toEqual(nothing),
  60_000,
);

test(
  'after the storm, everything is offered again',
  async () => expect(await offersAt(1_245)).toEqual(everything),
  60_000,
);

test(
  "a lesson's own storm has no score, and hides nothing",
  async () => expect(await offersAt(650, 'lesson')).toEqual(everything),
  60_000,
);
