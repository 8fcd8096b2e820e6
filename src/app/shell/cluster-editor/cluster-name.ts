import { livePresetIds, livePresets, shop } from '../../../protocol/index.ts';
import { useTexts } from '../../i18n/index.ts';
import { presetIds, presetNames } from './presets.ts';

/** Returns a function that translates preset cluster names and leaves custom names unchanged. */
export function useClusterName(): (name: string) => string {
  const { t } = useTexts('shell');
  return (name) => {
    if (name === shop.topology.name) return t('clusterNames.presets.shop');
    const day = /^Storm of \d{4}-(\d\d-\d\d)$/.exec(name)?.[1];
    if (day !== undefined) return t('clusterNames.storm', { day });
    const count = /^(\d+) (worker|node)s?$/.exec(name)?.[1];
    const known =
      presetIds.find((id) => presetNames[id] === name) ??
      livePresetIds.find((id) => livePresets[id].topology.name === name);
    if (known !== undefined) return t(`clusterNames.presets.${known}`);
    return count === undefined ? name : t('clusterNames.unnamed', { count: Number(count) });
  };
}
