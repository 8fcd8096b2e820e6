import { useEffect, useMemo } from 'react';
import type { MessageRecord } from '../../../../protocol/index.ts';
import { store } from '../../../../app/state/index.ts';
import { useScene } from '../../../story/page/useScene.ts';
import { sceneOf } from '../player/scene.ts';

/** Replays a step's message on the stage. */
export function ShownMessage({ message }: { readonly message: MessageRecord }) {
  const scene = useMemo(() => sceneOf(message, store().marks), [message]);
  useScene(scene, true);
  useEffect(() => () => store().storyPlayer.over(), [scene]);
  return null;
}
