// Caches the app's files for offline use. Other requests go to the network.
// The build step prepends `build`, which contains the file list and its fingerprint.
const { scope } = self.registration;
const cachePrefix = `plimsoll ${scope} `;
const cacheName = cachePrefix + build.fingerprint;
const appFiles = new Set([...build.files, build.licenses].map((file) => new URL(file, scope).href));
const isHashed = (url) => url.startsWith(`${scope}assets/`);
// Other sites on this origin share the cache storage.
const listOwnCaches = async () => (await caches.keys()).filter((name) => name.startsWith(cachePrefix));

self.addEventListener("install", (event) => event.waitUntil(install()));

function toRequest(file) {
  const url = new URL(file, scope).href;
  return new Request(url, { cache: isHashed(url) ? "default" : "reload" });
}

async function install() {
  const cache = await caches.open(cacheName);
  await cache.addAll(build.files.map(toRequest));
  // Some hosts don't serve Markdown files, which must not prevent offline use.
  await cache.add(toRequest(build.licenses)).catch(() => {});
}

// A new version stays inactive until the user accepts the update or closes every tab of the old version.
self.addEventListener("message", () => self.skipWaiting());

self.addEventListener("activate", (event) => event.waitUntil(activate()));

/** Deletes old caches but retains the two previous versions, which open tabs might still run. */
async function activate() {
  const others = (await listOwnCaches()).filter((name) => name !== cacheName);
  await Promise.all(others.slice(0, -2).map((name) => caches.delete(name)));
  await self.clients.claim();
}

self.addEventListener("fetch", (event) => {
  const url = event.request.url.split(/[?#]/)[0].replace(/\/index\.html$/, "/");
  if (event.request.method !== "GET" || !(appFiles.has(url) || isHashed(url))) return;
  event.respondWith(respond(url, event.request));
});

async function respond(url, request) {
  for (const name of appFiles.has(url) ? [cacheName] : await listOwnCaches()) {
    const cached = await caches.match(url, { ignoreVary: true, cacheName: name });
    if (cached !== undefined) return cached;
  }
  return fetch(request);
}
