/* The form that refunds an order: its amount follows the returned units, until the operator types another. */
(() => {
  const amount = document.getElementById('refund:refundAmount');
  if (!amount) {
    return;
  }
  const {refundableMinor, example} = amount.form.querySelector('[data-refundable-minor]').dataset;
  const digits = example.split('.')[1]?.length ?? 0;
  const unitFields = [...amount.form.querySelectorAll('[data-price-minor]')];

  const decimal = minor => {
    const text = String(minor < BigInt(refundableMinor) ? minor : refundableMinor).padStart(digits + 1, '0');
    return digits ? `${text.slice(0, -digits)}.${text.slice(-digits)}` : text;
  };

  /* Returns null if no units are entered. */
  const priceOfUnits = () => {
    const returned = unitFields.filter(field => /^0*[1-9]\d*$/.test(field.value.trim()));
    return returned.length ? decimal(returned.reduce((sum, field) => sum + BigInt(field.value) * BigInt(field.dataset.priceMinor), 0n)) : null;
  };

  /* Without units the amount stays, so that a broken item is refunded without going back into stock. */
  let proposed = priceOfUnits() ?? decimal(BigInt(refundableMinor));
  unitFields.forEach(field => field.addEventListener('input', () => {
    if (amount.value === proposed) {
      amount.value = proposed = priceOfUnits() ?? proposed;
    }
  }));

  for (const button of document.querySelectorAll('button[data-line-minor]')) {
    button.addEventListener('click', () => {
      document.querySelector('[aria-controls="refund"]').click();
      unitFields.forEach(field => field.value = field.name === `returned:${button.dataset.sku}` ? '1' : '');
      amount.value = proposed = decimal(BigInt(button.dataset.lineMinor));
      document.getElementById('refund:refundReason').focus();
    });
  }
})();
