// Opens the page of running peers in a real browser, and prints their table as one line of JSON once all have exchanged.
// Arguments: the browser's program, the page's address, a folder for screenshots or nothing.
import { chromium } from 'playwright-core';

const [program, address, pictures] = process.argv.slice(2);
const errors = [];
const browser = await chromium.launch({
  executablePath: program,
  args: ['--headless', '--no-sandbox', '--disable-gpu', '--disable-quic', '--no-first-run', '--disable-background-networking', '--disable-component-update', '--disable-sync'],
});
const page = await browser.newPage();
page.setDefaultTimeout(600_000);
page.on('pageerror', error => errors.push(error.message));
await page.goto(address);
await page.waitForFunction(() => {
  const rows = [...document.querySelectorAll('#peers tr')];
  return rows.length === 2 && rows.every(row => row.lastChild.textContent !== '');
});
const seen = await page.evaluate(() => ({
  state: document.getElementById('state').textContent,
  isShown: document.getElementById('peers').checkVisibility(),
  tiles: [...document.querySelectorAll('#tiles dt')].map(name => name.textContent),
  rows: [...document.querySelectorAll('#peers tr')].map(row => [...row.children].map(cell => cell.textContent)),
}));
if (pictures) await page.screenshot({ path: `${pictures}/peers.png`, fullPage: true });
await browser.close();
console.log(JSON.stringify({ errors, ...seen }));
