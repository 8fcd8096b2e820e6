/** Presenting. */
export const present = {
  region: 'Presenting',
  stop: 'Stop presenting',
  spotlight: 'Spotlight',
  code: 'QR code',
  notes: 'Notes in a second window',
  laser: 'Laser pointer',
} as const;
