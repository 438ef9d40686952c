/* Tables and facts: what says nothing is marked, rows are links, columns sort and fit, and rows are ticked together. */
(() => {
  const textOf = cell => [...cell.childNodes]
    .filter(node => !node.classList?.contains('ui-column-title'))
    .map(node => node.textContent).join('').trim();

  for (const cell of document.querySelectorAll('main .ui-datatable td, main dd')) {
    if (['', '–'].includes(textOf(cell))) {
      cell.classList.add('nothing');
      if (cell.tagName === 'DD') {
        cell.previousElementSibling.classList.add('nothing');
      }
    }
  }

  /* A click on a row follows the link that names it, unless the click was to select text. */
  for (const row of document.querySelectorAll('main .ui-datatable tbody tr')) {
    const link = row.querySelector('td:not(.choose)')?.querySelector('a');
    if (link) {
      link.classList.add('target');
      row.classList.add('linked');
      row.addEventListener('click', click => {
        if (!click.target.closest('a, button, .choose') && getSelection().isCollapsed) {
          click.ctrlKey || click.metaKey ? open(link.href) : link.click();
        }
      });
    }
  }

  const sortsOn = (head, sort) => {
    const title = head.querySelector('.ui-column-title');
    const button = Object.assign(document.createElement('button'), {type: 'button', textContent: title.textContent});
    button.addEventListener('click', sort);
    title.replaceChildren(button);
  };

  /* the server sorts all pages by time and by amount */
  const SORTS = {'by-time': ['NEWEST', 'OLDEST'], 'by-amount': ['LARGEST', 'SMALLEST']};

  const sortAtTheServer = (head, [down, up]) => {
    const address = new URL(location.href);
    const now = address.searchParams.get('sort') || 'NEWEST';
    if (now === down || now === up) {
      head.setAttribute('aria-sort', now === down ? 'descending' : 'ascending');
    }
    address.searchParams.set('sort', now === down ? up : down);
    address.searchParams.delete('after');
    sortsOn(head, () => location.assign(address));
  };

  const valueOf = cell => cell.querySelector('time') ? Date.parse(cell.querySelector('time').dateTime)
    : cell.matches('.number') ? Number(textOf(cell).replace(/[^-\d.]/g, '')) : textOf(cell);

  const compare = (one, other) => typeof one === 'number' && typeof other === 'number'
    ? one - other : String(one).localeCompare(String(other), 'en', {numeric: true});

  /* a table that has all its rows is sorted here, by any column */
  const sortHere = head => sortsOn(head, () => {
    const sign = head.getAttribute('aria-sort') === 'ascending' ? -1 : 1;
    const body = head.closest('table').tBodies[0];
    [...head.parentElement.cells].forEach(other => other.removeAttribute('aria-sort'));
    head.setAttribute('aria-sort', sign > 0 ? 'ascending' : 'descending');
    body.append(...[...body.rows].sort((one, other) =>
      sign * compare(valueOf(one.cells[head.cellIndex]), valueOf(other.cells[head.cellIndex]))));
  });

  for (const head of document.querySelectorAll('main .ui-datatable th:not(.choose)')) {
    const sort = Object.keys(SORTS).find(name => head.classList.contains(name));
    if (sort) {
      sortAtTheServer(head, SORTS[sort]);
    } else if (!head.closest('.paged, .live') && head.closest('table').tBodies[0].rows.length > 1) {
      sortHere(head);
    }
  }

  /* a table that is too wide gets a smaller font, and if that is not enough, a card for each row */
  const fitTables = () => {
    for (const frame of document.querySelectorAll('main .ui-datatable')) {
      frame.classList.remove('tight', 'stacked');
      for (const layout of ['tight', 'stacked']) {
        frame.classList.toggle(layout, frame.querySelector('table').offsetWidth > frame.offsetWidth);
      }
    }
  };
  fitTables();
  addEventListener('resize', fitTables);

  const boxes = [...document.querySelectorAll('.tick input')];
  boxes.forEach(box => box.checked = box.dataset.checked === 'true' || boxes.length === 1);
  if (boxes.length > 1) {
    const all = Object.assign(document.createElement('button'), {type: 'button', textContent: 'Select all'});
    all.addEventListener('click', () => {
      const tick = boxes.some(box => !box.checked);
      boxes.forEach(box => box.checked = tick);
      all.textContent = tick ? 'Select none' : 'Select all';
    });
    document.querySelector('.listbar .filter').before(all);
  }
})();
