package org.justonce.inquiry;

import org.justonce.platform.OnPostgres;

@OnPostgres
class BusinessDaysPostgresTest extends BusinessDaysContract {}
