/**
 * What a feature's page may import from src/app. An entry that ends with a slash is a folder with everything in it.
 * Before you add a file, check whether the feature can contribute through app/feature-api instead, or whether the code
 * belongs in app/kit or read-cluster.
 */
export const openToFeatures: readonly string[] = [
  // The building blocks of any page.
  'app/feature-api/',
  'app/i18n/index.ts',
  'app/i18n/translation.ts',
  'app/ui/',
  'app/kit/',
  'app/export/',
  'app/search/search.ts',

  // The store, activities and saved work.
  'app/state/index.ts',
  'app/state/activities/',
  'app/state/commands/',
  'app/state/hooks/',
  'app/state/queries/',
  'app/state/storage/',
  'app/state/navigation/asked-question.ts',
  'app/state/navigation/cluster-visit.ts',
  'app/state/navigation/highlight.ts',
  'app/state/navigation/stage-view.ts',
  'app/state/time/branches.ts',
  'app/state/time/waiting.ts',
  'app/state/world/choose-namespace.ts',

  // Sessions and their links.
  'app/state/session/index.ts',
  'app/state/session/found.ts',
  'app/state/session/link-request.ts',
  'app/state/session/share-link.ts',
  'app/state/session/user-work.ts',

  // A document or a status of the feature's own in the guide.
  'app/guide/document/',
  'app/guide/glossary/GlossaryDialog.tsx',
  'app/guide/status/Status.tsx',
  'app/guide/status/StatusView.tsx',
  'app/guide/status/model.ts',
  'app/guide/status/steps/Steps.tsx',
  'app/guide/status/steps/on-stage.ts',

  // What the guide knows, says and offers, for features that repeat it.
  'app/guide/status/asked-problem.ts',
  'app/guide/status/caption.ts',
  'app/guide/status/challenge.ts',
  'app/guide/status/choose.ts',
  'app/guide/status/facts.ts',
  'app/guide/status/footer/remedy.ts',
  'app/guide/status/footer/repair.ts',
  'app/guide/status/imported.ts',
  'app/guide/status/outage-words.ts',
  'app/guide/status/retry.ts',
  'app/guide/status/situation.ts',
  'app/guide/status/useFacts.ts',
  'app/guide/status/zero/traffic.ts',
  'app/guide/status/zero/win.ts',

  // The diagnosis, for Class view and the YAML editor's verdict.
  'app/guide/status/needs-diagnosis.ts',
  'app/guide/status/useDiagnosis.ts',
  'app/guide/status/diagnosis/diagnoser.ts',
  'app/guide/status/diagnosis/explain.ts',
  'app/guide/status/diagnosis/page-cluster.ts',
  'app/guide/status/diagnosis/text/index.ts',

  // A second stage, and what a slide or a review needs to choose its view.
  'app/view-frame/Stage.tsx',
  'app/views/ViewSelect.tsx',
  'app/views/creation/facts.ts',
  'app/views/drawing/snapshot.ts',
  'app/views/network/access.ts',

  // The cards of the components whose role the user plays.
  'app/stage/components/Card.tsx',
  'app/stage/heartbeats/',
  'app/stage/layout/played.ts',
  'app/stage/played-cards.ts',

  // Editors and panels.
  'app/panels/editor/',
  'app/panels/files/',
  'app/panels/registry.ts',
  'app/panels/manifest/draft.ts',
  'app/panels/terminal/unsaved-edits.ts',
  'app/panels/terminal/vi-by-default.ts',

  // Places in the shell that a feature opens or adds to.
  'app/shell/cluster-editor/start-preset.ts',
  'app/shell/column/panes.ts',
  'app/shell/palette/choice.ts',
  'app/shell/rail/learn-link.ts',
  'app/shell/teach/',

  // Dropped files, links and the browser's history.
  'app/shell/files/apply-manifest.ts',
  'app/shell/files/drop-target.ts',
  'app/shell/files/usePageDrop.ts',
  'app/shell/history/address.ts',
  'app/shell/history/browser-history.ts',
  'app/shell/history/place.ts',
  'app/shell/links/arrival.ts',
  'app/shell/links/file.ts',
  'app/shell/links/link-name.ts',
  'app/shell/links/open-address.ts',

  // For a feature that replaces the shell, as an exam and a presentation do.
  'app/shell/LanguageButton.tsx',
  'app/shell/Notices.tsx',
  'app/shell/OpenDialog.tsx',
  'app/shell/column/ColumnToggle.tsx',
  'app/shell/timeline/TimeControls.tsx',
  'app/shell/usePageActions.ts',
  'app/shell/useScreen.ts',
];
