export const fetch = {
  question: 'Fetch a file from {{host}}?',
  fetching: 'Fetching from {{host}}…',
  source: {
    typed: 'Your command needs this file from outside the simulation:',
    session: 'A command in this session is waiting for this file from outside the simulation:',
    link: 'This link opens a file from another site:',
  },
  terms:
    "The host sees your IP address, but gets no cookies or passwords. The file is saved in this session and in links that you share. You won't be asked about this host again until you reload the page.",
  privacy: 'The host sees your IP address, but gets no cookies or passwords.',
  received: '{{size}} KB received',
  allow: 'Allow and fetch',
  cancel: 'Cancel',
  close: 'Close',
  retry: 'Try again',
  failed: "Couldn't open the link",
  problems: {
    blocked:
      "Either {{host}} can't be reached, or it doesn't let other sites read its files (CORS). Download the file and drop it on this page.",
    redirect: '{{host}} redirects to another address. Download the file and drop it on this page.',
    status:
      "{{host}} returned HTTP status {{status}}. Ask the link's author to check the URL and make the file public.",
    busy: '{{host}} is limiting requests from your network (HTTP status 429). Try again in a few minutes.',
    large: 'The file is larger than {{megabytes}} MB. Download it and drop it on this page.',
    timeout: "{{host}} didn't send the file within {{seconds}} seconds. Check your connection and try again.",
  },
} as const;
