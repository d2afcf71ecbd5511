<x-mail::message>
<img src="{{ $message->embed($logo) }}" alt="Logo">

Dear Sari 🌸,

Here is your receipt.

Order: {{ $number }}

Total: ${{ $total }}
</x-mail::message>
