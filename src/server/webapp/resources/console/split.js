/* The form that splits a payment: its list of open invoices, its rows and its remainder. The server checks all amounts again. */
(() => {
  const shares = document.querySelector('.shares');
  if (!shares) {
    return;
  }
  const {leftMinor, currency, example} = shares.dataset;
  const digits = example.split('.')[1]?.length ?? 0;
  const remainder = document.querySelector('.remainder');
  const filter = document.getElementById('invoiceFilter');
  const invoices = [...document.querySelectorAll('.invoices li')];
  const rows = [...shares.children].map(element => {
    const [order, pickedId, amount] = element.querySelectorAll('input');
    return {element, order, pickedId, amount};
  });

  /* Returns minor units, or null if the text is no amount. */
  const parse = text => {
    const [, whole, decimals = ''] = (text.trim() || '0').match(/^(\d{1,18})(?:[.,](\d+))?$/) ?? [];
    return whole && decimals.length <= digits ? BigInt(whole + decimals.padEnd(digits, '0')) : null;
  };
  const decimal = minor => {
    const text = String(minor).padStart(digits + 1, '0');
    return digits ? `${text.slice(0, -digits)}.${text.slice(-digits)}` : text;
  };
  const format = minor => new Intl.NumberFormat('en',
    {style: 'currency', currency, minimumFractionDigits: digits, maximumFractionDigits: digits}).format(decimal(minor));
  const isEmpty = row => !row.order.value && !row.amount.value;
  const restMinor = () => rows.reduce((rest, row) => rest - (parse(row.amount.value) ?? 0n), BigInt(leftMinor));

  const update = () => {
    const lastUsed = rows.findLastIndex(row => !isEmpty(row));
    rows.forEach((row, index) => row.element.hidden = index > lastUsed + 1);

    const words = filter?.value.trim().toLowerCase() ?? '';
    for (const invoice of invoices) {
      const text = `${invoice.firstElementChild.textContent} ${decimal(invoice.dataset.dueMinor)}`;
      invoice.hidden = !text.toLowerCase().includes(words);
      invoice.querySelector('button').disabled = !rows.some(isEmpty) || rows.some(row => row.pickedId.value === invoice.dataset.id);
    }

    const rest = restMinor();
    const invalid = rows.findIndex(row => parse(row.amount.value) === null);
    remainder.classList.toggle('bad', invalid >= 0 || rest < 0n);
    remainder.textContent = invalid >= 0 ? `Amount ${invalid + 1} must be an amount such as ${example}.`
      : rest < 0n ? `${format(-rest)} more than the ${format(leftMinor)} to split`
      : `Remainder: ${format(rest)} of ${format(leftMinor)}`;
  };

  /* An invoice gets what it is due, or else the whole remainder. */
  invoices.forEach(invoice => invoice.querySelector('button').addEventListener('click', () => {
    const row = rows.find(isEmpty);
    const due = BigInt(invoice.dataset.dueMinor);
    const rest = restMinor();
    row.order.value = invoice.querySelector('strong').textContent;
    row.pickedId.value = invoice.dataset.id;
    row.amount.value = rest > 0n ? decimal(due < rest ? due : rest) : '';
    update();
    row.amount.focus();
    row.amount.select();
  }));

  rows.forEach(row => row.order.addEventListener('input', () => row.pickedId.value = ''));
  filter?.addEventListener('keydown', key => key.key === 'Enter' && key.preventDefault());
  shares.closest('form').addEventListener('input', update);
  update();
})();
